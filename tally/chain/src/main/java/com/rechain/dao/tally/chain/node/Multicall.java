package com.rechain.dao.tally.chain.node;

import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.AbiReader;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.MalformedDataException;
import com.rechain.dao.tally.chain.ReturnValues;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Batches calls through the Multicall3 contract. A contract's failure is returned as an answer, and
 * a node's failure is thrown as an exception.
 */
public final class Multicall {

    /** Multicall3 has this address on nearly all chains. */
    public static final Address ADDRESS = new Address("0xca11bde05977b3631167028862be2a173976ca11");

    private static final byte[] AGGREGATE = Abi.selector("aggregate3((address,bool,bytes)[])");

    /** A call of a contract. */
    public record Call(Address target, byte[] data) {}

    /** The outcome of a contract call. An address without code succeeds with no data. */
    public record Answer(boolean success, byte[] data) {

        /** The number that the call has returned, if it has returned one and nothing else. */
        public Optional<BigInteger> number() {
            try {
                return success ? Optional.of(ReturnValues.number(data)) : Optional.empty();
            } catch (MalformedDataException _) {
                return Optional.empty();
            }
        }
    }

    private Multicall() {}

    /** Runs the calls with as much gas as the node allows; returns one answer per call. */
    public static List<Answer> run(Nodes nodes, Block block, List<Call> calls) {
        return run(nodes, block, calls, Map.of());
    }

    /** Runs the calls with a gas limit. If they exceed it, every answer is a failure. */
    public static List<Answer> run(Nodes nodes, Block block, List<Call> calls, long gas) {
        return run(nodes, block, calls, Map.of("gas", Hex.quantity(gas)));
    }

    private static List<Answer> run(
            Nodes nodes, Block block, List<Call> calls, Map<String, String> limits) {
        List<Abi.Tuple> mayFail =
                calls.stream()
                        .map(call -> new Abi.Tuple(call.target(), true, call.data()))
                        .toList();
        Map<String, String> request = new HashMap<>(limits);
        request.put("to", ADDRESS.hex());
        request.put("data", Hex.of(Abi.call(AGGREGATE, mayFail)));
        return nodes.read(
                result ->
                        result.equals(NodeClient.OUT_OF_GAS)
                                ? outOfGas(calls.size(), limits)
                                : answers(Hex.bytes(result.asText()), calls.size()),
                "eth_call",
                request,
                Map.of("blockHash", block.hash()));
    }

    private static List<Answer> outOfGas(int calls, Map<String, String> limits) {
        if (limits.isEmpty()) {
            throw new NodeException("allows too little gas for a call");
        }
        return Collections.nCopies(calls, new Answer(false, new byte[0]));
    }

    /** Decodes a list of {@code (bool, bytes)}. */
    static List<Answer> answers(byte[] data, int expected) {
        if (data.length == 0) {
            // Some clients return no data for a block that they have not executed yet.
            throw NodeException.lackingBlock("has no Multicall3 at that block");
        }
        AbiReader reader = new AbiReader(data);
        reader.requireNext(0, reader.size());
        int count = reader.size();
        if (count != expected) {
            throw new MalformedDataException(
                    "it has %d results for %d calls".formatted(count, expected));
        }
        int list = reader.position();
        int[] offsets = IntStream.range(0, count).map(_ -> reader.size()).toArray();
        List<Answer> answers = new ArrayList<>(count);
        for (int offset : offsets) {
            reader.requireNext(list, offset);
            boolean success = reader.flag();
            reader.requireNext(list + offset, reader.size());
            answers.add(new Answer(success, reader.bytes()));
        }
        reader.requireEnd();
        return answers;
    }
}
