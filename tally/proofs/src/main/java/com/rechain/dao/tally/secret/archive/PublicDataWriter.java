package com.rechain.dao.tally.secret.archive;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.rechain.dao.tally.ballot.Count;
import com.rechain.dao.tally.json.Sha256;
import com.rechain.dao.tally.secret.Election;
import com.rechain.dao.tally.secret.group.Messages;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Writes a Belenios archive ({@code .bel}) event by event. The output is deterministic. */
public final class PublicDataWriter {
    private final OutputStream out;
    private final long timestamp;
    private @Nullable String parent;
    private int height;

    /**
     * @param weights the weight of each public credential
     */
    public PublicDataWriter(
            OutputStream out,
            Instant start,
            Election election,
            String trustees,
            SortedMap<String, BigInteger> weights) {
        this.out = out;
        timestamp = start.getEpochSecond();
        write(
                new Tar.File(
                        "BELENIOS",
                        Messages.object()
                                .put("version", 1)
                                .put("timestamp", Long.toString(timestamp))
                                .toString()));
        List<String> credentials =
                weights.entrySet().stream()
                        .map(one -> one.getKey() + "," + one.getValue())
                        .toList();
        event(
                "Setup",
                Messages.object()
                        .put("election", writeData(election.text()))
                        .put("trustees", writeData(trustees))
                        .put("credentials", writeData(Messages.texts(credentials).toString()))
                        .toString());
    }

    public void ballot(String text) {
        event("Ballot", text);
    }

    /**
     * Writes the encrypted tally, and returns its event's hash, which covers all earlier events.
     */
    public String close(String tally, Count cast) {
        event("EndBallots", null);
        return event(
                "EncryptedTally",
                Messages.object()
                        .put("num_tallied", cast.ballots())
                        .put("total_weight", cast.weight())
                        .put("encrypted_tally", writeData(tally))
                        .toString());
    }

    public void decryption(int owner, String text) {
        event(
                "PartialDecryption",
                Messages.object().put("owner", owner).put("payload", writeData(text)).toString());
    }

    public void result(Election election, List<BigInteger> totals) {
        event(
                "Result",
                Messages.object()
                        .set("result", election.nest(totals, JsonNodeFactory.instance::numberNode))
                        .toString());
    }

    private String event(String type, @Nullable String payload) {
        ObjectNode event =
                parent == null ? Messages.object() : Messages.object().put("parent", parent);
        event.put("height", height++).put("type", type);
        parent =
                file(
                        payload == null
                                ? event.toString()
                                : event.put("payload", writeData(payload)).toString(),
                        ".event.json");
        return parent;
    }

    private String writeData(String text) {
        return file(text, ".data.json");
    }

    private String file(String text, String ending) {
        String hash = Sha256.hex(text);
        write(new Tar.File(hash + ending, text));
        return hash;
    }

    private void write(Tar.File file) {
        try {
            Tar.write(file, timestamp, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
