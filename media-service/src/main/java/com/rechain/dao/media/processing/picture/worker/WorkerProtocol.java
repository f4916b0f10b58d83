package com.rechain.dao.media.processing.picture.worker;

import com.rechain.dao.media.processing.format.FileType;
import com.rechain.dao.media.processing.picture.EncodedPicture;
import com.rechain.dao.media.processing.picture.EncodedPicture.Format;
import com.rechain.dao.media.processing.picture.EncodedPicture.Variant;
import com.rechain.dao.media.processing.picture.PictureOutcome;
import com.rechain.dao.media.processing.picture.PictureRefusal;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The messages between the service and a {@link PictureWorker}. The service does not trust the
 * worker: responses have size limits, and anything unexpected is an {@link IOException}.
 */
public final class WorkerProtocol {
    private static final int MAX_BYTES_OUT = 32 << 20;
    private static final int MAX_VARIANTS = 16;
    private static final String ENCODED = "ENCODED";

    private WorkerProtocol() {}

    /** Begins a request. The bytes of the picture follow. */
    public static void writeRequest(DataOutputStream out, FileType type, int length)
            throws IOException {
        out.writeByte(type.ordinal());
        out.writeInt(length);
    }

    /** Reads an answer: a picture or a refusal. */
    public static PictureOutcome readAnswer(DataInput in) throws IOException {
        String word = in.readUTF();
        return word.equals(ENCODED) ? readPicture(in) : constant(PictureRefusal.class, word);
    }

    static Request readRequest(DataInputStream in) throws IOException {
        FileType type = FileType.values()[in.readByte()];
        return new Request(type, in.readNBytes(in.readInt()));
    }

    static void writeAnswer(DataOutputStream out, PictureOutcome outcome) throws IOException {
        switch (outcome) {
            case PictureRefusal refusal -> out.writeUTF(refusal.name());
            case EncodedPicture picture -> {
                out.writeUTF(ENCODED);
                writePicture(out, picture);
            }
        }
        out.flush();
    }

    private static void writePicture(DataOutputStream out, EncodedPicture picture)
            throws IOException {
        out.writeInt(picture.width());
        out.writeInt(picture.height());
        out.writeUTF(picture.colour());
        out.writeInt(picture.variants().size());
        for (Variant variant : picture.variants()) {
            out.writeInt(variant.width());
            out.writeUTF(variant.format().name());
            out.writeInt(variant.bytes().length);
            out.write(variant.bytes());
        }
    }

    private static EncodedPicture readPicture(DataInput in) throws IOException {
        int width = in.readInt();
        int height = in.readInt();
        String colour = in.readUTF();
        int count = in.readInt();
        if (width < 1 || height < 1 || !colour.matches("[0-9a-f]{6}") || count > MAX_VARIANTS) {
            throw new IOException("The worker answers with no picture.");
        }
        List<Variant> variants = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            variants.add(readVariant(in));
        }
        return new EncodedPicture(width, height, colour, variants);
    }

    private static Variant readVariant(DataInput in) throws IOException {
        int width = in.readInt();
        Format format = constant(Format.class, in.readUTF());
        int length = in.readInt();
        if (length < 0 || length > MAX_BYTES_OUT) {
            throw new IOException("The worker answers with %d bytes.".formatted(length));
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return new Variant(width, format, bytes);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String name) throws IOException {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw new IOException("The worker answers with an unknown word.", e);
        }
    }

    /** A picture to encode. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Request(FileType type, byte[] received) {}
}
