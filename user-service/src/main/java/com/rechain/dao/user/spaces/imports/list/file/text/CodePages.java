package com.rechain.dao.user.spaces.imports.list.file.text;

import com.rechain.dao.user.spaces.imports.list.cell.Cells;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Detects and decodes legacy encodings such as Windows-1252, which files do not declare. */
public final class CodePages {
    /** The encoding that Excel writes in western Europe and America. */
    static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

    private static final String OFFERED =
            """
            windows-1252 windows-1256 windows-1250 windows-1251 windows-1253 windows-1254 windows-1255
            windows-1257 x-MacRoman IBM850 GB18030 Big5 windows-31j EUC-KR x-windows-874\
            """;

    /**
     * Each byte as a character of {@link #WINDOWS_1252}. Its five gaps become control characters.
     */
    private static final String CHARACTERS =
            IntStream.range(0, 256)
                    .mapToObj(code ->
                            new String(new byte[] {(byte) code}, WINDOWS_1252)
                                    .replace('\uFFFD', (char) code))
                    .collect(Collectors.joining());

    /** Matches garbled text that results from decoding another code page as Windows-1252. */
    private static final Pattern GARBLED =
            Pattern.compile(
                    String.join(
                            "|",
                            "[\\x80-\\x9FŠšŽžŸðþýÐÞÝƒ]",
                            // Several characters in a row, none of them ASCII.
                            "[\\P{ASCII}&&[^\\s\\xA0]]{4}|(?<![A-Za-z])[\\P{ASCII}&&\\p{L}]{3}(?![A-Za-z])",
                            // A sign within a word, or a capital after a small letter.
                            "\\p{L}[\\P{ASCII}&&[^\\p{L}’‘´·–—…\\xA0\\xAD]]\\p{L}",
                            "[£³¹¥¯¾¼]\\p{Ll}|\\p{Ll}[£³¹¥¯¾¼‚„‡ˆ‰‹]|\\p{Ll}[\\P{ASCII}&&\\p{Lu}]",
                            // Czech ř and ě.
                            "ø[áí]|[áí]ø|ì\\p{L}"));

    private CodePages() {}

    /**
     * Decodes {@code file} as {@link #WINDOWS_1252}, reversibly: every byte maps to a character.
     */
    static String guess(byte[] file) {
        StringBuilder text = new StringBuilder(file.length);
        for (byte code : file) {
            text.append(CHARACTERS.charAt(code & 0xFF));
        }
        return text.toString();
    }

    /** Whether a cell that was read by {@link #guess} is probably in another code page. */
    public static boolean isGarbled(String cell) {
        return GARBLED.matcher(cell).find();
    }

    /** Decodes a garbled cell in each code page that fits. The keys are the code page names. */
    public static Map<String, String> decodings(String cell) {
        byte[] bytes = new byte[cell.length()];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) CHARACTERS.indexOf(cell.charAt(i));
        }
        Map<String, String> readings = new LinkedHashMap<>();
        for (String name : OFFERED.split("\\s+", -1)) {
            String text =
                    Charset.isSupported(name) ? new String(bytes, Charset.forName(name)) : "\uFFFD";
            if (text.indexOf('\uFFFD') < 0) {
                readings.put(name, Cells.shorten(text));
            }
        }
        return readings;
    }
}
