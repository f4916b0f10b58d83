package com.rechain.dao.media.processing.picture.worker.imageio;

import com.luciad.imageio.webp.WebPWriteParam;
import com.rechain.dao.media.processing.format.FileCheck;
import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.format.structure.BadFileException;
import com.rechain.dao.media.processing.format.structure.PictureHeader;
import com.rechain.dao.media.processing.picture.EncodedPicture;
import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import com.rechain.dao.media.processing.picture.EncodedPicture.Variant;
import com.rechain.dao.media.processing.picture.PictureRefusal;
import com.rechain.dao.media.processing.picture.PictureWidth;
import com.rechain.dao.media.processing.picture.worker.encoder.AverageColour;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureRefusedException;
import com.rechain.dao.media.processing.picture.worker.encoder.PictureSize;
import com.rechain.dao.media.processing.picture.worker.encoder.VariantEncoder;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;

/** Encodes pictures with the JDK if libvips is not installed. Takes twice as long. */
public final class ImageIoEncoder implements VariantEncoder {
    private static final float WEBP_QUALITY = 0.78f;
    private static final int WEBP_EFFORT = 2;
    private static final float JPEG_QUALITY = 0.78f;

    /** Loads the native WebP library, which unpacks itself to a temporary file. */
    public ImageIoEncoder() throws IOException {
        ImageIO.setUseCache(false);
        String temporary = System.getProperty("java.io.tmpdir");
        Path folder = Path.of(temporary, "pictures-" + ProcessHandle.current().pid());
        Files.createDirectory(folder);
        System.setProperty("java.io.tmpdir", folder.toString());
        try {
            encode(new BufferedImage(1, 1, BufferedImage.TYPE_3BYTE_BGR), Format.WEBP);
        } finally {
            System.setProperty("java.io.tmpdir", temporary);
            delete(folder);
        }
    }

    @Override
    public String name() {
        return "ImageIO of Java " + Runtime.version().feature();
    }

    @Override
    public EncodedPicture encode(FileType type, byte[] received) {
        PictureHeader header = header(type, received);
        boolean isOnItsSide = header.orientation() >= 5;
        PictureSize whole =
                PictureSize.whole((int) header.width(), (int) header.height(), isOnItsSide);
        List<Integer> widths = PictureWidth.of(whole.width()).reversed();
        PictureSize largest = whole.shrunk(widths.getFirst());
        PixelBuffer picture =
                ImageIoDecoder.decode(type, received, isOnItsSide ? largest.turned() : largest)
                        .upright(header.orientation());
        List<Variant> variants = new ArrayList<>();
        String colour = "";
        for (int width : widths) {
            picture = shrink(picture, whole.shrunk(width));
            PixelBuffer flat = picture.onWhite();
            variants.add(new Variant(width, Format.WEBP, encode(picture.image(), Format.WEBP)));
            variants.add(new Variant(width, Format.JPEG, encode(flat.image(), Format.JPEG)));
            colour = AverageColour.of(flat.values());
        }
        return new EncodedPicture(whole.width(), whole.height(), colour, variants);
    }

    private static PictureHeader header(FileType type, byte[] received) {
        try {
            return FileCheck.header(type, ByteBuffer.wrap(received));
        } catch (BadFileException e) {
            throw new PictureRefusedException(PictureRefusal.DAMAGED, e.toString());
        }
    }

    private static PixelBuffer shrink(PixelBuffer picture, PictureSize target) {
        return picture.width() == target.width()
                ? picture
                : PixelBuffer.shrink(picture.image().getRaster(), target, picture.bands() == 4);
    }

    private static byte[] encode(BufferedImage image, Format format) {
        ImageWriter writer = ImageIO.getImageWritersByMIMEType(format.contentType()).next();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ImageOutputStream out = ImageIO.createImageOutputStream(bytes)) {
            writer.setOutput(out);
            writer.write(null, new IIOImage(image, null, null), param(writer, format));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            writer.dispose();
        }
        return bytes.toByteArray();
    }

    private static ImageWriteParam param(ImageWriter writer, Format format) {
        ImageWriteParam param = writer.getDefaultWriteParam();
        param.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
        if (param instanceof WebPWriteParam webp) {
            webp.setCompressionType(webp.getCompressionTypes()[WebPWriteParam.LOSSY_COMPRESSION]);
            webp.setMethod(WEBP_EFFORT);
        }
        param.setCompressionQuality(format == Format.WEBP ? WEBP_QUALITY : JPEG_QUALITY);
        return param;
    }

    /** Deletes the loaded library's file now, so nothing is left if the process is killed. */
    private static void delete(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
