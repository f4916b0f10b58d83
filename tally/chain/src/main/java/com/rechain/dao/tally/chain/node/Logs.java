package com.rechain.dao.tally.chain.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.MalformedDataException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads a contract's event logs from blockchain nodes. */
public final class Logs {

    /** The block and the topics of a log. Each topic has {@code 0x} and 64 digits in lower case. */
    public record Log(long block, List<String> topics) {}

    private Logs() {}

    /**
     * Reads the logs whose first topics are {@code topics}, in the blocks {@code from} to {@code
     * to}, inclusive. A node may silently omit some.
     */
    public static List<Log> of(
            Nodes nodes, Address contract, List<String> topics, long from, long to) {
        return nodes.read(
                result ->
                        items(result)
                                .map(log -> matching(log, contract, topics, from, to))
                                .toList(),
                "eth_getLogs",
                Map.of(
                        "address",
                        contract.hex(),
                        "topics",
                        topics,
                        "fromBlock",
                        Hex.quantity(from),
                        "toBlock",
                        Hex.quantity(to)));
    }

    /** Reads a block's logs from its receipts, which bypasses the node's limit on logs. */
    public static List<Log> fromReceipts(Nodes nodes, Address contract, long block) {
        return nodes.read(
                result ->
                        items(result)
                                .flatMap(receipt -> items(receipt.path("logs")))
                                .filter(log -> isOf(contract, log))
                                .map(log -> read(log, block, block))
                                .toList(),
                "eth_getBlockReceipts",
                Hex.quantity(block));
    }

    private static Log matching(
            JsonNode json, Address contract, List<String> topics, long from, long to) {
        if (!isOf(contract, json)) {
            throw new MalformedDataException("a log is of another contract");
        }
        Log log = read(json, from, to);
        if (log.topics().size() < topics.size()
                || !IntStream.range(0, topics.size())
                        .allMatch(i -> log.topics().get(i).equalsIgnoreCase(topics.get(i)))) {
            throw new MalformedDataException("a log is of another event");
        }
        return log;
    }

    private static boolean isOf(Address contract, JsonNode log) {
        byte[] address = Hex.bytes(log.path("address").asText());
        if (address.length != Address.BYTES) {
            throw new MalformedDataException("an address has 20 bytes, not " + address.length);
        }
        return Arrays.equals(address, contract.bytes());
    }

    private static Log read(JsonNode log, long from, long to) {
        long block = Hex.number(log.path("blockNumber").asText());
        if (block < from || block > to) {
            throw new MalformedDataException("a log is outside the range");
        }
        if (log.path("removed").asBoolean()) {
            throw new MalformedDataException("a log is of a block that was replaced");
        }
        return new Log(block, items(log.path("topics")).map(Logs::topic).toList());
    }

    private static String topic(JsonNode topic) {
        return Hex.of(new Abi.Word(Hex.bytes(topic.asText())).bytes());
    }

    private static Stream<JsonNode> items(JsonNode list) {
        if (!list.isArray()) {
            throw new MalformedDataException("a list is expected");
        }
        return list.valueStream();
    }
}
