package com.rechain.dao.tally.verify;

import com.rechain.dao.tally.chain.node.NodeException;
import com.rechain.dao.tally.chain.node.Nodes;
import com.rechain.dao.tally.verify.check.Findings;
import com.rechain.dao.tally.verify.token.ChainCheck;
import com.rechain.dao.tally.verify.token.TokenVote;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The options for checking a vote against a blockchain.
 *
 * @param nodes the URLs of {@code --rpc}; empty if the chain is not checked
 * @param scans whether {@code --scan} is given, to search for missing token holders
 * @param token the expected ERC-20 token of {@code --token}, as {@code chainId:address}
 */
record ChainOptions(List<URI> nodes, boolean scans, Optional<String> token) {

    static ChainOptions of(Arguments given) throws CannotVerifyException {
        List<URI> nodes = new ArrayList<>();
        for (String text : given.all("--rpc")) {
            // The message leaves the URL out, because it often contains a key.
            nodes.add(
                    url(text)
                            .orElseThrow(() ->
                                    new CannotVerifyException(
                                            "--rpc needs the URL of a node, with http:// or https://.")));
        }
        boolean scans = !given.all("--scan").isEmpty();
        if (scans && nodes.isEmpty()) {
            throw new CannotVerifyException("--scan needs a node. Add --rpc with its URL.");
        }
        Optional<String> token = given.one("--token");
        if (token.isPresent() && !token.get().matches("[1-9][0-9]*:0x\\p{XDigit}{40}")) {
            throw new CannotVerifyException(
                    "--token needs the id of a chain, a colon and the address of a contract.");
        }
        return new ChainOptions(nodes, scans, token);
    }

    /** Checks the vote against the chain if --rpc is given; throws if it is no token vote. */
    void check(Optional<TokenVote> vote, Findings findings)
            throws CannotVerifyException, InterruptedException {
        checkToken(vote.map(TokenVote::token), findings);
        if (nodes.isEmpty()) {
            return;
        }
        if (vote.isEmpty()) {
            throw new CannotVerifyException(
                    "--rpc is for a vote of token holders, and this archive shows none. If you expected one, do not trust its result.");
        }
        try {
            ChainCheck.run(vote.get(), nodes, scans, findings);
        } catch (NodeException e) {
            throw new CannotVerifyException("Cannot verify against the chain. " + e.getMessage());
        }
    }

    /** An operator could run a valid vote on its own ERC-20 token, so check which one it is. */
    private void checkToken(Optional<String> shown, Findings findings) {
        if (token.isPresent()) {
            String actual = shown.orElse("no token");
            findings.require(
                    token.get().equalsIgnoreCase(actual),
                    "You expect the token %s, but this vote has %s.",
                    token.get(),
                    actual);
        } else {
            shown.ifPresent(actual ->
                    findings.caveat(
                            "Make sure that %s is your token, or name yours with --token."
                                    .formatted(actual)));
        }
    }

    private static Optional<URI> url(String text) {
        try {
            return Optional.of(new URI(text)).filter(Nodes::isUsable);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }
}
