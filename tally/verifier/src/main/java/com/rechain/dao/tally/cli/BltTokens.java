package com.rechain.dao.tally.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the lines of a BLT file into numbers, names and ids, without comments. */
final class BltTokens {
    private static final Pattern TOKEN =
            Pattern.compile(
                    "#.*|/\\*|\"(?:[^\"\\\\]++|\"\"|\\\\.)*+\"|[“„][^“”]*[“”]|\\([^)]*\\)|\\[[^]]*]"
                            + "|[^\\s#=]+(?:\\s*=\\s*[^\\s#=]+)*+|=");

    private final LineReader lines;
    private boolean isInComment;

    BltTokens(LineReader lines) {
        this.lines = lines;
    }

    /** The tokens of the next line that has some; empty at the end of the file. */
    List<String> nextLine() throws IOException, BadFileException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            List<String> tokens = split(line);
            if (!tokens.isEmpty()) {
                return tokens;
            }
        }
        return List.of();
    }

    private List<String> split(String line) {
        List<String> tokens = new ArrayList<>();
        Matcher token = TOKEN.matcher(line);
        int at = afterComment(line, 0);
        while (token.find(at) && !token.group().startsWith("#")) {
            isInComment = token.group().equals("/*");
            if (!isInComment) {
                tokens.add(token.group());
            }
            at = afterComment(line, token.end());
        }
        return tokens;
    }

    private int afterComment(String line, int at) {
        if (!isInComment) {
            return at;
        }
        int end = line.indexOf("*/", at);
        isInComment = end < 0;
        return isInComment ? line.length() : end + 2;
    }

    static boolean isQuoted(String token) {
        return token.matches("(?s)\".*\"|[“„].*[“”]");
    }

    static String unquoted(String token) {
        return isQuoted(token)
                ? token.substring(1, token.length() - 1).replaceAll("[\"\\\\]\"", "\"").strip()
                : token;
    }
}
