package com.rechain.dao.e2e.support;

import com.rechain.dao.devstack.client.Reply;
import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import javax.imageio.ImageIO;

/**
 * A picture in the storage of the platform.
 *
 * @param address where it is read, as a path
 */
public record Picture(String address) {
    private static final int WIDTH = 900;
    private static final int HEIGHT = 600;

    /** The owner uploads a picture to the space. */
    public static Picture uploaded(Community community) {
        Reply file =
                community
                        .owner()
                        .api()
                        .with("Content-Type", "image/png")
                        .post(
                                "/api/v1/uploads?name=plan.png&spaceId=" + community.spaceId(),
                                drawn())
                        .orFail();
        return new Picture(file.text("address"));
    }

    /** The picture as browsers get it. */
    public byte[] bytes() {
        HttpRequest request =
                HttpRequest.newBuilder(Platform.url().resolve(address + "-400.jpeg")).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<byte[]> response = http.send(request, BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                throw new IllegalStateException(address + " returned " + response.statusCode());
            }
            return response.body();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** A picture as PNG. */
    public static byte[] drawn() {
        BufferedImage image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
        Graphics2D pen = image.createGraphics();
        pen.setColor(Color.ORANGE);
        pen.fillOval(WIDTH / 4, HEIGHT / 4, WIDTH / 2, HEIGHT / 2);
        pen.dispose();
        ByteArrayOutputStream png = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, "png", png);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return png.toByteArray();
    }
}
