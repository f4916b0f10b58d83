package com.rechain.dao.tally.chain.node;

import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs many calls in one, through the contract Multicall3. This also tells a contract's failure,
 * which is an answer, from a node's failure, which is an exception.
 */
public final class Multicall {

    /** Multicall3 has this address on nearly all chains. */
    public static final Address ADDRESS = new Address("0xca11bde05977b3631167028862be2a173976ca11");

    private static final byte[] AGGREGATE = Abi.selector("aggregate3((address,bool,bytes)[])");

    /** A call of a contract. */
    public record Call(Address target, byte[] data) {}

    /** The outcome of a call. An address without code succeeds with no data. */
    public record Answer(boolean success, byte[] data) {

        /** The number that the call has returned, if it has. */
        public Optional<BigInteger> number() {
            return success && data.length >= Abi.WORD
                    ? Optional.of(Abi.number(data, 0))
                    : Optional.empty();
        }
    }

    private Multicall() {}

    /** One answer for each call, with as much gas as the node allows. */
    public static List<Answer> run(Nodes nodes, Block block, List<Call> calls) {
        return run(nodes, block, calls, Map.of());
    }

    /** The same with fixed gas. If the calls use it up, they have all failed. */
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

    private static List<Answer> answers(byte[] data, int expected) {
        if (data.length == 0) {
            throw new NodeException("has no Multicall3 at that block");
        }
        int first = Abi.size(data, 0) + Abi.WORD;
        if (Abi.size(data, first - Abi.WORD) != expected) {
            throw new IllegalArgumentException("not one answer for each call");
        }
        List<Answer> answers = new ArrayList<>(expected);
        int unread = data.length;
        for (int i = 0; i < expected; i++) {
            int tuple = first + Abi.size(data, first + i * Abi.WORD);
            byte[] returned = Abi.bytes(data, tuple, 1);
            unread -= returned.length;
            if (unread < 0) {
                throw new IllegalArgumentException("the answers overlap");
            }
            answers.add(new Answer(Abi.number(data, tuple).signum() != 0, returned));
        }
        return answers;
    }
}
