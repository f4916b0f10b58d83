package com.rechain.dao.devstack.demo.picture;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.GradientPaint;
import java.awt.Graphics2D;
import java.awt.geom.Ellipse2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;

/** The harbour of the demo from the side: its logo, and the view from the sea. */
final class HarbourViews {
    private static final Color DEEP = new Color(0x0f4c5c);
    private static final Color SAIL = new Color(0xfdf6e3);
    private static final Color SUN = new Color(0xf4b860);
    private static final Color HULL = new Color(0xc8553d);

    private static final int[] HOUSES = {
        0x8c3b2e, 0xd9a05b, 0x5b7f8c, 0xe8d8b9, 0xa65a49, 0x3f6b74, 0xd98f6a
    };

    private HarbourViews() {}

    static void logo(Graphics2D canvas) {
        canvas.setColor(DEEP);
        canvas.fillRect(0, 0, 512, 512);
        canvas.setColor(SUN);
        canvas.fill(new Ellipse2D.Double(296, 84, 104, 104));
        drawBoat(canvas, 256, 352, 1.5);
        for (int row = 0; row < 3; row++) {
            drawWave(canvas, 512, 384 + 40 * row, 64, row % 2 * 32.0);
        }
    }

    static void tide(Graphics2D canvas) {
        canvas.setPaint(new GradientPaint(0, 0, new Color(0x2b2a6b), 0, 320, new Color(0x6a5acd)));
        canvas.fillRect(0, 0, 512, 512);
        canvas.setColor(SAIL);
        canvas.fill(new Ellipse2D.Double(136, 120, 240, 240));
        canvas.setColor(new Color(0x1b8a9c));
        canvas.fillRect(0, 300, 512, 212);
        for (int row = 0; row < 3; row++) {
            drawWave(canvas, 512, 350 + 52 * row, 128, row % 2 * 64.0);
        }
    }

    static void cover(Graphics2D canvas) {
        canvas.setPaint(new GradientPaint(0, 0, new Color(0x35597a), 0, 320, SUN));
        canvas.fillRect(0, 0, 1_600, 320);
        canvas.setColor(new Color(0xffe3ad));
        canvas.fill(new Ellipse2D.Double(1_120, 190, 130, 130));
        drawHills(canvas);
        drawHouses(canvas);
        canvas.setPaint(new GradientPaint(0, 320, new Color(0x2a6f82), 0, 500, DEEP));
        canvas.fillRect(0, 320, 1_600, 180);
        drawBoat(canvas, 330, 400, 0.9);
        drawBoat(canvas, 1_010, 370, 0.5);
        drawBoat(canvas, 1_330, 430, 1.1);
        for (int row = 0; row < 4; row++) {
            drawWave(canvas, 1_600, 410 + 24 * row, 80, row * 27.0);
        }
    }

    private static void drawHills(Graphics2D canvas) {
        canvas.setColor(new Color(0x476a6f));
        Path2D hills = new Path2D.Double();
        hills.moveTo(0, 320);
        hills.curveTo(200, 160, 380, 200, 560, 290);
        hills.curveTo(760, 190, 980, 230, 1_140, 320);
        hills.closePath();
        canvas.fill(hills);
    }

    private static void drawHouses(Graphics2D canvas) {
        for (int n = 0; n < 14; n++) {
            double x = 60 + 64.0 * n;
            double wall = 46 + n * 29 % 34;
            canvas.setColor(new Color(HOUSES[n % HOUSES.length]));
            canvas.fill(new Rectangle2D.Double(x, 320 - wall, 58, wall));
            Path2D roof = new Path2D.Double();
            roof.moveTo(x - 3, 320 - wall);
            roof.lineTo(x + 29, 320 - wall - 26);
            roof.lineTo(x + 61, 320 - wall);
            roof.closePath();
            canvas.setColor(new Color(0x4a3530));
            canvas.fill(roof);
            canvas.setColor(new Color(0xffe9b0));
            canvas.fill(new Rectangle2D.Double(x + 11, 332 - wall, 11, 14));
            canvas.fill(new Rectangle2D.Double(x + 36, 332 - wall, 11, 14));
        }
    }

    /** Draws a boat with the bottom of its hull at (x, y). */
    private static void drawBoat(Graphics2D canvas, double x, double y, double scale) {
        Graphics2D own = (Graphics2D) canvas.create();
        own.translate(x, y);
        own.scale(scale, scale);
        own.setColor(SAIL);
        own.fill(triangle(6, -170, 6, -44, 92, -44));
        own.fill(triangle(-6, -140, -6, -44, -66, -44));
        own.setColor(HULL);
        Path2D hull = new Path2D.Double();
        hull.moveTo(-100, -34);
        hull.lineTo(110, -34);
        hull.quadTo(84, 4, 44, 4);
        hull.lineTo(-58, 4);
        hull.quadTo(-88, 0, -100, -34);
        own.fill(hull);
        own.dispose();
    }

    private static Path2D triangle(
            double x1, double y1, double x2, double y2, double x3, double y3) {
        Path2D triangle = new Path2D.Double();
        triangle.moveTo(x1, y1);
        triangle.lineTo(x2, y2);
        triangle.lineTo(x3, y3);
        triangle.closePath();
        return triangle;
    }

    private static void drawWave(Graphics2D canvas, int width, int y, int length, double shift) {
        Path2D wave = new Path2D.Double();
        wave.moveTo(-shift, y);
        for (double x = -shift; x < width; x += length) {
            wave.quadTo(x + length / 4.0, y - 12, x + length / 2.0, y);
            wave.quadTo(x + length * 0.75, y + 12, x + length, y);
        }
        canvas.setColor(new Color(255, 255, 255, 90));
        canvas.setStroke(new BasicStroke(5, BasicStroke.CAP_ROUND, BasicStroke.JOIN_ROUND));
        canvas.draw(wave);
    }
}
