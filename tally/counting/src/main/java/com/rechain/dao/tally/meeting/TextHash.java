package com.rechain.dao.tally.meeting;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.json.CanonicalJson;
import com.rechain.dao.tally.json.Sha256;
import java.util.List;

/** Hashes one version of an agenda item's text, to trace it from notice to vote. */
public final class TextHash {

    private TextHash() {}

    /**
     * @param bodyHash the SHA-256 of the text, in hexadecimal
     */
    public static String of(String title, String bodyHash, List<String> choices) {
        ObjectNode text =
                JsonNodeFactory.instance.objectNode().put("title", title).put("bodyHash", bodyHash);
        choices.forEach(text.putArray("choices")::add);
        return Sha256.hex(CanonicalJson.text(text));
    }
}
