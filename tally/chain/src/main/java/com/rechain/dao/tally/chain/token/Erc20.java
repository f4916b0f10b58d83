package com.rechain.dao.tally.chain.token;

import com.rechain.dao.tally.ballot.Weights;
import com.rechain.dao.tally.chain.Abi;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.Hex;
import com.rechain.dao.tally.chain.MalformedDataException;
import com.rechain.dao.tally.chain.ReturnValues;
import com.rechain.dao.tally.chain.node.Block;
import com.rechain.dao.tally.chain.node.Multicall;
import com.rechain.dao.tally.chain.node.Multicall.Answer;
import com.rechain.dao.tally.chain.node.Multicall.Call;
import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.json.Parsed;
import com.rechain.dao.tally.rules.TokenRule;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of an ERC-20 token. A failure is a {@link NodeException}, and never a balance of
 * 0.
 */
public final class Erc20 {

    /** With delegates, a batch of this size takes about 7 million gas. */
    public static final int HOLDERS_PER_CALL = 500;

    private static final byte[] BALANCE_OF = Abi.selector("balanceOf(address)");
    private static final byte[] DELEGATES = Abi.selector("delegates(address)");

    /** A placeholder holder, because some tokens reject calls for the zero address. */
    private static final Address SOME_HOLDER = Multicall.ADDRESS;

    private final Nodes nodes;
    private final Address contract;

    public Erc20(Nodes nodes, Address contract) {
        this.nodes = nodes;
        this.contract = contract;
    }

    /** Reads the token's metadata, or explains why the address is not an ERC-20 token. */
    public Parsed<TokenFacts> facts(Block block) {
        List<Answer> answers =
                Multicall.run(
                        nodes,
                        block,
                        List.of(
                                call("totalSupply()"),
                                call("decimals()"),
                                call(BALANCE_OF, SOME_HOLDER),
                                call("name()"),
                                call("symbol()"),
                                call(DELEGATES, SOME_HOLDER)));
        if (isUndeployed(answers.getFirst(), block)) {
            return Parsed.refused(
                    "contract",
                    "not-a-contract",
                    "Chain %d has no contract at this address in block %d. Check the address and the chain."
                            .formatted(nodes.chainId(), block.number()));
        }
        try {
            BigInteger supply = decode("totalSupply", answers.get(0), ReturnValues::number);
            int decimals = decode("decimals", answers.get(1), Erc20::decimals);
            decode("balanceOf", answers.get(2), ReturnValues::number);
            if (supply.divide(BigInteger.TEN.pow(decimals)).compareTo(Weights.MAX) > 0) {
                return notAToken(
                        "The supply of this token has more than the 38 digits of a weight.");
            }
            return new Parsed.Accepted<>(
                    new TokenFacts(
                            optional(answers.get(3), ReturnValues::text).orElse(""),
                            optional(answers.get(4), ReturnValues::text).orElse(""),
                            decimals,
                            supply,
                            optional(answers.get(5), ReturnValues::address).isPresent()));
        } catch (MalformedDataException e) {
            return notAToken(
                    "This contract is no ERC-20 token. It has %s.".formatted(e.getMessage()));
        }
    }

    /** The supply, which is 0 before the token is deployed. */
    public BigInteger totalSupply(Block block) {
        Answer answer = Multicall.run(nodes, block, List.of(call("totalSupply()"))).getFirst();
        return isUndeployed(answer, block)
                ? BigInteger.ZERO
                : require("totalSupply()", answer, ReturnValues::number, block);
    }

    /**
     * The first block with the contract's code, or an earlier one if the nodes lack such old state.
     */
    public long deploymentBlock(Block deployed) {
        long earliest = 0;
        long latest = deployed.number();
        try {
            while (earliest < latest) {
                long middle = (earliest + latest) / 2;
                if (hasCode(middle)) {
                    latest = middle;
                } else {
                    earliest = middle + 1;
                }
            }
        } catch (NodeException e) {
            // Rethrow on an outage (the newest block fails too), or we would scan the whole chain.
            if (!e.isRefusal() || !hasCode(deployed.number())) {
                throw e;
            }
        }
        return earliest;
    }

    /** Reads each holder's balance, in order. Halves the batch if the nodes refuse it. */
    public List<Holding> holdings(Block block, List<Address> holders, boolean withDelegates) {
        List<Holding> holdings = new ArrayList<>(holders.size());
        int perCall = HOLDERS_PER_CALL;
        while (holdings.size() < holders.size()) {
            List<Address> batch =
                    holders.subList(
                            holdings.size(), Math.min(holders.size(), holdings.size() + perCall));
            try {
                holdings.addAll(inOneCall(block, batch, withDelegates));
            } catch (NodeException e) {
                if (!e.isRefusal() || e.lacksBlock() || batch.size() == 1) {
                    throw e;
                }
                perCall = batch.size() / 2;
            }
        }
        return holdings;
    }

    private List<Holding> inOneCall(Block block, List<Address> holders, boolean withDelegates) {
        List<Call> calls = new ArrayList<>();
        holders.forEach(holder -> calls.add(call(BALANCE_OF, holder)));
        if (withDelegates) {
            holders.forEach(holder -> calls.add(call(DELEGATES, holder)));
        }
        List<Answer> answers = Multicall.run(nodes, block, calls);
        if (isUndeployed(answers.getFirst(), block)) {
            return holders.stream()
                    .map(holder -> new Holding(holder, BigInteger.ZERO, null))
                    .toList();
        }
        return IntStream.range(0, holders.size())
                .mapToObj(i ->
                        holding(
                                block,
                                holders.get(i),
                                answers.get(i),
                                withDelegates ? answers.get(holders.size() + i) : null))
                .toList();
    }

    private Holding holding(
            Block block, Address holder, Answer balance, @Nullable Answer delegates) {
        boolean isZero = holder.equals(Address.ZERO);
        // Some tokens revert for the zero address. Assume 0; the supply check catches an error.
        BigInteger amount =
                isZero && !balance.success()
                        ? BigInteger.ZERO
                        : require(
                                "balanceOf(" + holder + ")", balance, ReturnValues::number, block);
        Address delegate =
                isZero || delegates == null
                        ? Address.ZERO
                        : require(
                                "delegates(" + holder + ")",
                                delegates,
                                ReturnValues::address,
                                block);
        return new Holding(holder, amount, delegate.equals(Address.ZERO) ? null : delegate);
    }

    /** Whether the token has no code at this block. Multicall3 answered, so the state exists. */
    private boolean isUndeployed(Answer answer, Block block) {
        return answer.success() && answer.data().length == 0 && !hasCode(block.number());
    }

    private boolean hasCode(long block) {
        return nodes.read(
                code -> Hex.bytes(code.asText()).length > 0,
                "eth_getCode",
                contract.hex(),
                Hex.quantity(block));
    }

    private Call call(String function) {
        return new Call(contract, Abi.call(function));
    }

    private Call call(byte[] selector, Address holder) {
        return new Call(contract, Abi.call(selector, holder));
    }

    private <T> T require(String call, Answer answer, Function<byte[], T> decoder, Block block) {
        try {
            return decode(call, answer, decoder);
        } catch (MalformedDataException e) {
            throw new TokenException(
                    "At block %d, the token %s has %s."
                            .formatted(block.number(), contract, e.getMessage()));
        }
    }

    private static <T> T decode(String call, Answer answer, Function<byte[], T> decoder) {
        try {
            if (!answer.success()) {
                throw new MalformedDataException("the call fails");
            }
            return decoder.apply(answer.data());
        } catch (MalformedDataException e) {
            throw new MalformedDataException(
                    "no valid answer to %s: %s".formatted(call, e.getMessage()));
        }
    }

    /** Decodes the result of an optional function; empty if it failed or is malformed. */
    private static <T> Optional<T> optional(Answer answer, Function<byte[], T> decoder) {
        try {
            return answer.success() ? Optional.of(decoder.apply(answer.data())) : Optional.empty();
        } catch (MalformedDataException _) {
            return Optional.empty();
        }
    }

    private static int decimals(byte[] data) {
        BigInteger decimals = ReturnValues.number(data);
        if (decimals.compareTo(BigInteger.valueOf(TokenRule.MOST_DECIMALS)) > 0) {
            throw new MalformedDataException("the number is above " + TokenRule.MOST_DECIMALS);
        }
        return decimals.intValue();
    }

    private static Parsed<TokenFacts> notAToken(String message) {
        return Parsed.refused("contract", "not-a-token", message);
    }
}
