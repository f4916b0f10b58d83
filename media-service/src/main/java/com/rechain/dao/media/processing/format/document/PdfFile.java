package com.rechain.dao.media.processing.format.document;

import static com.rechain.dao.media.processing.format.structure.BadFileException.refuseIf;
import static com.rechain.dao.media.processing.format.structure.FileBytes.ascii;
import static com.rechain.dao.media.processing.format.structure.FileBytes.isAt;

import com.rechain.dao.media.processing.format.structure.BadFileException;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Refuses PDFs that are incomplete or have active content. Compressed object streams are unpacked
 * up to a limit. In a protected PDF, even one locked only against editing, these streams are
 * encrypted, so only its other objects are checked.
 */
public final class PdfFile {
    private static final String PACKED_OBJECTS = "ObjStm";

    /** The names that indicate filters other than plain deflate in the dictionary of a stream. */
    private static final Set<String> OTHER_FILTERS =
            Set.of(
                    "DecodeParms",
                    "DP",
                    "LZWDecode",
                    "ASCIIHexDecode",
                    "ASCII85Decode",
                    "RunLengthDecode",
                    "Crypt",
                    "F");

    /** Far above any real PDF's object streams. Pages and pictures are not unpacked. */
    private static final int MAX_UNPACKED_BYTES = 64 << 20;

    private static final int DICTIONARY_LENGTH = 2048;
    private static final int END_LENGTH = 1024;
    private static final int START_LENGTH = 1024;
    private static final byte[] START = ascii("%PDF-");
    private static final byte[] END_OF_OBJECT = ascii("endobj");
    private static final byte[] END = ascii("%%EOF");
    private static final byte[] OBJECT = ascii("obj");
    private static final byte[] STREAM = ascii("stream");

    private final ByteBuffer file;
    private final PdfActions actions = new PdfActions();
    private int unpacked;

    /** Why an object stream could not be read; once set, no more are unpacked. */
    private @Nullable Flaw unreadable;

    /** The start of the last stream whose dictionary was checked. */
    private int lastStream;

    /** No other stream begins before this position. */
    private int searchedTo;

    private PdfFile(ByteBuffer file) {
        this.file = file;
    }

    /** Whether the header of a PDF is where readers look for it: in the first kilobyte. */
    public static boolean hasHeader(ByteBuffer file) {
        return find(file, START, 0, START_LENGTH) >= 0;
    }

    /** Throws {@link BadFileException} if the file is incomplete or has active content. */
    public static void check(ByteBuffer file) {
        refuseIf(!isComplete(file), Flaw.DAMAGED);
        new PdfFile(file).checkNames();
    }

    /** Anything may follow the last %%EOF except more objects, which indicate truncation. */
    private static boolean isComplete(ByteBuffer file) {
        for (int at = file.limit() - 1; at >= 0; at--) {
            if (isAt(file, at, END)) {
                return at >= file.limit() - END_LENGTH
                        || find(file, END_OF_OBJECT, at, file.limit()) < 0;
            }
        }
        return false;
    }

    private void checkNames() {
        boolean isEncrypted = false;
        for (int at = 0; at < file.limit(); at++) {
            String name = actions.accept(file.get(at));
            isEncrypted |= "Encrypt".equals(name);
            if (PACKED_OBJECTS.equals(name) && unreadable == null) {
                checkPacked(at);
            }
        }
        if (unreadable != null && !isEncrypted) {
            throw new BadFileException(unreadable);
        }
    }

    /**
     * Checks the object stream whose dictionary contains this position. Never rescans a region,
     * however often the file contains the name ObjStm.
     */
    private void checkPacked(int inDictionary) {
        if (inDictionary < lastStream) {
            return; // The same dictionary.
        }
        int searchLimit = inDictionary + DICTIONARY_LENGTH;
        int end = find(file, STREAM, Math.max(inDictionary, searchedTo), searchLimit);
        if (end < 0) {
            searchedTo = searchLimit;
            return; // No stream follows, so this is just text.
        }
        int start = inDictionary;
        while (start > Math.max(lastStream, inDictionary - DICTIONARY_LENGTH)
                && !isAt(file, start, OBJECT)) {
            start--;
        }
        lastStream = end;
        PdfNames names = new PdfNames();
        boolean isDeflated = false;
        for (int at = start; at < end; at++) {
            String name = names.accept(file.get(at));
            if (name != null) {
                if (OTHER_FILTERS.contains(name)) {
                    unreadable = Flaw.ACTIVE_CONTENT;
                    return;
                }
                isDeflated |= name.equals("FlateDecode") || name.equals("Fl");
            }
        }
        if (isDeflated) {
            unpack(end + STREAM.length);
        }
    }

    private void unpack(int afterKeyword) {
        int start = afterKeyword;
        while (start < file.limit() && (file.get(start) == '\r' || file.get(start) == '\n')) {
            start++;
        }
        byte[] part = new byte[1 << 14];
        try (Inflater inflater = new Inflater()) {
            inflater.setInput(file.slice(start, file.limit() - start));
            while (!inflater.finished()) {
                int length = inflater.inflate(part);
                unpacked += length;
                if (length == 0 || unpacked > MAX_UNPACKED_BYTES) {
                    unreadable = Flaw.DAMAGED;
                    return;
                }
                for (int i = 0; i < length; i++) {
                    actions.accept(part[i]);
                }
            }
            actions.accept((byte) '\n');
        } catch (DataFormatException e) {
            unreadable = Flaw.DAMAGED;
        }
    }

    private static int find(ByteBuffer file, byte[] text, int from, int to) {
        for (int at = from; at < Math.min(to, file.limit()); at++) {
            if (isAt(file, at, text)) {
                return at;
            }
        }
        return -1;
    }
}
