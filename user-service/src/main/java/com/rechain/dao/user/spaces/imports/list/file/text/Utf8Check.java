package com.rechain.dao.user.spaces.imports.list.file.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/**
 * The result of decoding a text as UTF-8.
 *
 * @param line the first line that cannot be read, from 1; 0 for none
 * @param isMostlyValid whether at least half of the characters outside ASCII can be read. An
 *     invalid text is then damaged UTF-8, not text in another encoding
 */
record Utf8Check(int line, boolean isMostlyValid) {
    static Utf8Check of(byte[] text) {
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(text);
        CharBuffer out = CharBuffer.allocate(8_192);
        int line = 0;
        long validMinusInvalid = 0;
        CoderResult result;
        do {
            result = decoder.decode(in, out, true);
            validMinusInvalid += out.flip().chars().filter(character -> character > 0x7F).count();
            out.clear();
            if (result.isError()) {
                validMinusInvalid--;
                line = line == 0 ? line(text, in.position()) : line;
                in.position(in.position() + result.length());
            }
        } while (!result.isUnderflow());
        return new Utf8Check(line, validMinusInvalid >= 0);
    }

    private static int line(byte[] text, int at) {
        int line = 1;
        for (int i = 0; i < at; i++) {
            boolean ends = text[i] == '\n' || (text[i] == '\r' && text[i + 1] != '\n');
            line += ends ? 1 : 0;
        }
        return line;
    }
}
