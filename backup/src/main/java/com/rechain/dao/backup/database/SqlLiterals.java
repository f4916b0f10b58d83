package com.rechain.dao.backup.database;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.sql.Types;
import org.jspecify.annotations.Nullable;

/** Writes values as SQL literals without line breaks. */
public final class SqlLiterals {
    private static final byte[] NULL = ascii("NULL");
    private static final byte[] EMPTY = ascii("''");
    private static final byte[] HEX = ascii("0123456789abcdef");

    private SqlLiterals() {}

    /** The kind of literal that a column's values are written as. */
    enum LiteralKind {
        NUMBER,
        BYTES,
        TEXT;

        /**
         * @param type a constant of {@link Types}
         */
        static LiteralKind of(int type) {
            return switch (type) {
                case Types.TINYINT,
                        Types.SMALLINT,
                        Types.INTEGER,
                        Types.BIGINT,
                        Types.DECIMAL,
                        Types.NUMERIC,
                        Types.REAL,
                        Types.FLOAT,
                        Types.DOUBLE ->
                        NUMBER;
                case Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB, Types.BIT ->
                        BYTES;
                default -> TEXT;
            };
        }
    }

    /**
     * @param value as the server sends it, in UTF-8 if it is text
     */
    static void write(byte @Nullable [] value, LiteralKind form, OutputStream out)
            throws IOException {
        if (value == null) {
            out.write(NULL);
        } else if (value.length == 0) {
            out.write(EMPTY);
        } else {
            switch (form) {
                case NUMBER -> out.write(value);
                case BYTES -> writeBytes(value, out);
                case TEXT -> writeText(value, out);
            }
        }
    }

    public static void writeBytes(byte[] value, OutputStream out) throws IOException {
        out.write('0');
        out.write('x');
        for (byte next : value) {
            out.write(HEX[next >> 4 & 0xF]);
            out.write(HEX[next & 0xF]);
        }
    }

    /** Escapes byte by byte, which is safe because {@code value} is UTF-8. */
    public static void writeText(byte[] value, OutputStream out) throws IOException {
        out.write('\'');
        for (byte next : value) {
            switch (next) {
                case '\'' -> writeEscape('\'', out);
                case '\\' -> writeEscape('\\', out);
                case '\n' -> writeEscape('n', out);
                case '\r' -> writeEscape('r', out);
                case 0 -> writeEscape('0', out);
                case 26 -> writeEscape('Z', out);
                default -> out.write(next);
            }
        }
        out.write('\'');
    }

    private static void writeEscape(char letter, OutputStream out) throws IOException {
        out.write('\\');
        out.write(letter);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(US_ASCII);
    }
}
