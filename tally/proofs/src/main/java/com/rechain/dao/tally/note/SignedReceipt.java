package com.rechain.dao.tally.note;

/**
 * A receipt with the signature by which the platform promises to log its ballot.
 *
 * @param receipt the canonical receipt
 * @param signature as {@link NoteKey#encode} writes it
 */
public record SignedReceipt(String receipt, String signature) {
    /** The name of all keys that sign receipts. */
    public static final String KEY_NAME = "rechain-dao/receipts";

    /** The signed text: the receipt as the text of a note. */
    public static String signedText(String receipt) {
        return receipt + "\n";
    }

    public boolean isSignedBy(NoteKey key) {
        return key.name().equals(KEY_NAME) && key.verifies(signedText(receipt), signature);
    }
}
