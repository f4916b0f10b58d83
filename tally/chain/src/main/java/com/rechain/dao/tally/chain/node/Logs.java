package com.rechain.dao.tally.chain.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the logs of a contract. */
public final class Logs {

    /** The block and the topics of a log. Each topic has {@code 0x} and 64 digits in lower case. */
    public record Log(long block, List<String> topics) {}

    private Logs() {}

    /**
     * The logs that begin with some topics, in a range of blocks that includes both ends. A node
     * may leave some out.
     */
    public static List<Log> of(
            Nodes nodes, Address contract, List<String> topics, long from, long to) {
        return nodes.read(
                result -> read(items(result), contract, from, to),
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

    /**
     * All logs of the contract in one block, from its receipts, to which no limit on logs applies.
     */
    public static List<Log> fromReceipts(Nodes nodes, Address contract, long block) {
        return nodes.read(
                result ->
                        read(
                                items(result).flatMap(receipt -> items(receipt.path("logs"))),
                                contract,
                                block,
                                block),
                "eth_getBlockReceipts",
                Hex.quantity(block));
    }

    private static List<Log> read(Stream<JsonNode> logs, Address contract, long from, long to) {
        return logs.filter(log -> log.required("address").asText().equalsIgnoreCase(contract.hex()))
                .map(log -> read(log, from, to))
                .toList();
    }

    private static Log read(JsonNode log, long from, long to) {
        long block = Hex.number(log.path("blockNumber").asText());
        if (block < from || block > to) {
            throw new IllegalArgumentException("a log is outside the range");
        }
        return new Log(block, items(log.path("topics")).map(Logs::topic).toList());
    }

    private static String topic(JsonNode topic) {
        return Hex.of(new Abi.Word(Hex.bytes(topic.asText())).bytes());
    }

    private static Stream<JsonNode> items(JsonNode list) {
        if (!list.isArray()) {
            throw new IllegalArgumentException("a list is expected");
        }
        return list.valueStream();
    }
}
