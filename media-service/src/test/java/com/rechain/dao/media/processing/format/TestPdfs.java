package com.rechain.dao.media.processing.format;

import static com.rechain.dao.media.processing.picture.TestPictures.ascii;
import static com.rechain.dao.media.processing.picture.TestPictures.join;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.zip.DeflaterOutputStream;

/** Makes small PDFs for tests. */
final class TestPdfs {
    private TestPdfs() {}

    /** A PDF with one more object. */
    static byte[] with(String object) {
        return with(ascii(object));
    }

    /** A PDF with a stream of packed objects. */
    static byte[] withPacked(String dictionary, byte[] objects) {
        return with(
                join(
                        ascii("<< /Type /ObjStm /N 1 /First 4 " + dictionary + " >>\nstream\r\n"),
                        objects,
                        ascii("\nendstream")));
    }

    static byte[] deflated(byte[] content) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DeflaterOutputStream out = new DeflaterOutputStream(bytes)) {
            out.write(content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static byte[] with(byte[] object) {
        return join(
                ascii(
                        """
                        %PDF-1.7
                        1 0 obj
                        << /Type /Catalog /Pages 2 0 R >>
                        endobj
                        2 0 obj
                        << /Type /Pages /Kids [3 0 R] /Count 1 >>
                        endobj
                        3 0 obj
                        << /Type /Page /Parent 2 0 R /MediaBox [0 0 200 200] >>
                        endobj
                        4 0 obj
                        """),
                object,
                ascii(
                        """

                        endobj
                        trailer
                        << /Root 1 0 R /Size 5 >>
                        startxref
                        0
                        %%EOF
                        """));
    }
}
