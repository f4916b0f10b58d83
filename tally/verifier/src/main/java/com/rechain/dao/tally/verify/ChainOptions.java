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
 * The options {@code --rpc} and {@code --scan}.
 *
 * @param nodes empty if the chain is not checked
 */
record ChainOptions(List<URI> nodes, boolean scans) {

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
        return new ChainOptions(nodes, scans);
    }

    /** Checks the chain if a node is named. Naming one says that the reader expects a token. */
    void check(Optional<TokenVote> vote, Findings findings)
            throws CannotVerifyException, InterruptedException {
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

    private static Optional<URI> url(String text) {
        try {
            return Optional.of(new URI(text)).filter(Nodes::isUsable);
        } catch (URISyntaxException _) {
            return Optional.empty();
        }
    }
}
