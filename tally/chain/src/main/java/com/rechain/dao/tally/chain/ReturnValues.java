package com.rechain.dao.tally.chain;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;

/**
 * Decodes the single return value of an ERC-20 function. Data of any other shape throws a {@link
 * MalformedDataException}, because it may be another type: an encoded list, for example, begins
 * with the number 32.
 */
public final class ReturnValues {

    /** Compound's proxy contract, and its many copies, append two words of zeros. */
    private static final int DELEGATOR_BYTES = 3 * Abi.WORD;

    /** Proxy contracts built with early Vyper always return this many bytes. */
    private static final int FORWARDER_BYTES = 4096;

    /** These proxies overwrite the call data in place, so its last bytes remain. */
    private static final int FORWARDED_CALL_BYTES = 4 + Abi.WORD;

    private ReturnValues() {}

    /** Decodes one word. The padding of Compound and Vyper proxy contracts is allowed. */
    public static BigInteger number(byte[] data) {
        return new BigInteger(1, word(data));
    }

    /** Exactly one word. With padding, an empty list would look like the address 0x20. */
    public static Address address(byte[] data) {
        if (data.length != Abi.WORD) {
            throw wrongLength(data);
        }
        return Abi.address(data, 0);
    }

    /** A {@code string}, or the {@code bytes32} of early tokens. Only zeros may follow the text. */
    public static String text(byte[] data) {
        AbiReader reader = new AbiReader(data);
        if (!reader.number().equals(BigInteger.valueOf(Abi.WORD))) {
            byte[] word = word(data);
            int length = 0;
            while (length < word.length && word[length] != 0) {
                length++;
            }
            return text(word, 0, length);
        }
        int length = reader.size();
        return text(data, reader.position(), length);
    }

    private static String text(byte[] data, int start, int length) {
        byte[] text = Abi.slice(data, start, length);
        if (!AbiReader.isZero(data, start + length)) {
            throw new MalformedDataException("other bytes than zeros follow the text");
        }
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(text)).toString();
        } catch (CharacterCodingException _) {
            throw new MalformedDataException("the text is not UTF-8");
        }
    }

    private static byte[] word(byte[] data) {
        int zerosFrom =
                switch (data.length) {
                    case Abi.WORD, DELEGATOR_BYTES -> Abi.WORD;
                    case FORWARDER_BYTES -> FORWARDED_CALL_BYTES;
                    default -> throw wrongLength(data);
                };
        if (!AbiReader.isZero(data, zerosFrom)) {
            throw wrongLength(data);
        }
        return Arrays.copyOf(data, Abi.WORD);
    }

    private static MalformedDataException wrongLength(byte[] data) {
        return new MalformedDataException(
                "the value has %d bytes instead of %d".formatted(data.length, Abi.WORD));
    }
}
