package com.rechain.dao.user.chain;

import com.rechain.dao.platform.problem.PlatformProblem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.chain.node.ChainProbe;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.Config;
import org.jboss.logging.Logger;

/** The chains that the operator has configured. Only their node URLs are ever called. */
@Singleton
public class Chains {
    private static final Logger LOG = Logger.getLogger(Chains.class);

    private final List<Chain> all;

    Chains(Config config, MeterRegistry metrics) {
        all = ChainConfig.all(config).stream().map(chain -> new Chain(chain, metrics)).toList();
    }

    public List<Chain> all() {
        return all;
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    public Optional<Chain> find(long id) {
        return all.stream().filter(chain -> chain.id() == id).findFirst();
    }

    /**
     * Looks up the chain id in a request field.
     *
     * @throws ProblemException {@code malformed-request}, which lists the available chains
     */
    public Chain require(long id, String field) {
        return find(id).orElseThrow(() ->
                new ProblemException(
                        PlatformProblem.malformed(field, "chain", unknownChainMessage(id))));
    }

    private String unknownChainMessage(long id) {
        return isEmpty()
                ? "The operator of this platform has named no chain."
                : "This platform does not read chain %d. It reads: %s."
                        .formatted(
                                id,
                                all.stream()
                                        .map(chain -> chain.name() + " (" + chain.id() + ")")
                                        .collect(Collectors.joining(", ")));
    }

    /** Logs a warning if a chain's nodes are unusable. Does not block startup. */
    void probe(@Observes StartupEvent event) {
        all.forEach(chain -> Thread.startVirtualThread(() -> probe(chain)));
    }

    private static void probe(Chain chain) {
        ChainProbe.problem(chain.nodes())
                .ifPresent(problem ->
                        LOG.warnf("Tokens of chain %d cannot be read: %s", chain.id(), problem));
    }

    @PreDestroy
    void close() {
        all.forEach(Chain::close);
    }
}
