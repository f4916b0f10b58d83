package com.rechain.dao.user.chain;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.json.Fault;
import com.rechain.dao.tally.json.Parsed;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the wallet and contract addresses in requests. */
public final class ChainAddresses {
    public static final String EXAMPLE = "0x5fbdb2315678afecb367f032d93f642f64180aa3";

    private static final Pattern PREFIXED = Pattern.compile("([A-Za-z0-9-]{1,32}):(0x.*)");

    /** The short names (EIP-3770) of common chains. */
    private static final Map<String, Long> CHAIN_IDS =
            Map.ofEntries(
                    Map.entry("eth", 1L),
                    Map.entry("oeth", 10L),
                    Map.entry("bnb", 56L),
                    Map.entry("gno", 100L),
                    Map.entry("matic", 137L),
                    Map.entry("pol", 137L),
                    Map.entry("zksync", 324L),
                    Map.entry("base", 8453L),
                    Map.entry("arb1", 42161L),
                    Map.entry("celo", 42220L),
                    Map.entry("avax", 43114L),
                    Map.entry("linea", 59144L),
                    Map.entry("sep", 11155111L));

    private ChainAddresses() {}

    /**
     * Parses an address with an optional chain prefix, as the Safe wallet shows it: {@code
     * eth:0x…}. If the chain's short name is unknown, any prefix is accepted except those of other
     * known chains.
     */
    public static Parsed<Address> parse(String text, long chainId) {
        Matcher prefixed = PREFIXED.matcher(text);
        if (!prefixed.matches()) {
            return Address.parse(text);
        }
        Long prefixChainId = CHAIN_IDS.get(prefixed.group(1).toLowerCase(Locale.ROOT));
        boolean prefixMatchesChain =
                prefixChainId == null
                        ? !CHAIN_IDS.containsValue(chainId)
                        : prefixChainId == chainId;
        return prefixMatchesChain
                ? Address.parse(prefixed.group(2))
                : Parsed.refused(
                        "",
                        "address-chain",
                        "The prefix %s: names another chain. Use an address on chain %d."
                                .formatted(prefixed.group(1), chainId));
    }

    /**
     * Parses the address in a request field.
     *
     * @throws ProblemException {@code malformed-request}
     */
    public static Address require(String field, String text) {
        return addressOrThrow(field, Address.parse(text));
    }

    /** Parses an address that a person has pasted, which may have a chain prefix. */
    public static Address require(String field, String text, long chainId) {
        return addressOrThrow(field, parse(text, chainId));
    }

    private static Address addressOrThrow(String field, Parsed<Address> parsed) {
        return switch (parsed) {
            case Parsed.Accepted<Address>(Address address) -> address;
            case Parsed.Refused<Address>(List<Fault> faults) ->
                    throw new ProblemException(
                            PlatformProblem.malformed(
                                    field, faults.getFirst().rule(), faults.getFirst().message()));
        };
    }
}
