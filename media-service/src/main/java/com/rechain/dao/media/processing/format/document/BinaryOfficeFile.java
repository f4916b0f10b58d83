package com.rechain.dao.media.processing.format.document;

import static com.rechain.dao.media.processing.format.structure.BadFileException.refuseIf;

import com.rechain.dao.media.processing.format.structure.BadFileException;
import com.rechain.dao.media.processing.format.structure.BadFileException.Flaw;
import java.nio.ByteBuffer;
import java.util.Map;

/** Detects Word, Excel and PowerPoint 97 to 2003 files; refuses macros and passwords. */
public final class BinaryOfficeFile {
    private static final int SHEET_RECORD = 0x0085;
    private static final int PASSWORD_RECORD = 0x002f;
    private static final int END_RECORD = 0x000a;
    private static final int MACRO_SHEET = 1;

    /** The header of a VBAInfoAtom ([MS-PPT]), read as a little-endian number. */
    private static final long VBA_INFO = 0x0000000c_0400_0002L;

    private BinaryOfficeFile() {}

    public static boolean hasSignature(ByteBuffer file) {
        return file.limit() >= Long.BYTES && file.getLong(0) == CompoundFile.SIGNATURE;
    }

    /** Checks the document and returns its content type. Throws {@link BadFileException}. */
    public static String check(ByteBuffer file) {
        try {
            return check(new CompoundFile(file));
        } catch (IndexOutOfBoundsException e) {
            throw new BadFileException(Flaw.DAMAGED);
        }
    }

    private static String check(CompoundFile file) {
        refuseIf(file.names().contains("VBA"), Flaw.MACROS);
        Map<String, Integer> top = file.topEntries();
        // Newer versions of Office use this container for documents with a password.
        refuseIf(
                top.containsKey("ENCRYPTEDPACKAGE") || top.containsKey("ENCRYPTEDSUMMARY"),
                Flaw.ENCRYPTED);
        if (top.containsKey("WORDDOCUMENT")) {
            return "application/msword";
        }
        Integer workbook = top.containsKey("WORKBOOK") ? top.get("WORKBOOK") : top.get("BOOK");
        if (workbook != null) {
            checkSheets(file.stream(workbook));
            return "application/vnd.ms-excel";
        }
        Integer slides = top.get("POWERPOINT DOCUMENT");
        if (slides == null) {
            throw new BadFileException(Flaw.NOT_SUPPORTED);
        }
        checkSlides(file.stream(slides));
        return "application/vnd.ms-powerpoint";
    }

    /** Refuses passwords and Excel 4 macros, which are a special sheet type, not VBA. */
    private static void checkSheets(ByteBuffer records) {
        for (int at = 0; records.getChar(at) != END_RECORD; at += 4 + records.getChar(at + 2)) {
            refuseIf(records.getChar(at) == PASSWORD_RECORD, Flaw.ENCRYPTED);
            refuseIf(
                    records.getChar(at) == SHEET_RECORD && records.get(at + 9) == MACRO_SHEET,
                    Flaw.MACROS);
        }
    }

    private static void checkSlides(ByteBuffer records) {
        for (int at = 0; at + 16 <= records.limit(); at++) {
            refuseIf(records.getLong(at) == VBA_INFO && records.getInt(at + 12) != 0, Flaw.MACROS);
        }
    }
}
