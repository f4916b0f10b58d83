package com.rechain.dao.voting.meeting.desk.journal;

import com.rechain.dao.platform.problem.Problem;
import com.rechain.dao.platform.problem.ProblemException;
import com.rechain.dao.tally.meeting.JournalLine;
import com.rechain.dao.voting.VotingProblem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a proxy holder never has too many proxies, and never gives a proxy while holding one.
 * It compares periods, so the order of the entries does not matter.
 *
 * @param limit the maximum number of proxies per holder; null for no limit
 * @param lines the journal lines of all members
 */
record ProxyRules(@Nullable Integer limit, List<JournalLine> lines) {

    void check(MemberJournal before, MemberJournal after) {
        refusal(before, after)
                .ifPresent(problem -> {
                    throw new ProblemException(problem);
                });
    }

    /** The error if this change of a member's lines breaks a rule; otherwise empty. */
    Optional<Problem> refusal(MemberJournal before, MemberJournal after) {
        List<ProxyPeriod> known = before.proxies();
        return after.proxies().stream()
                .filter(proxy -> known.stream().noneMatch(old -> old.covers(proxy)))
                .flatMap(proxy -> refusal(proxy).stream())
                .findFirst();
    }

    private Optional<Problem> refusal(ProxyPeriod proxy) {
        List<ProxyPeriod> others = relatedProxies(proxy);
        if (others.stream().anyMatch(other -> other.giver().equals(proxy.holder()))) {
            return Optional.of(
                    VotingProblem.PROXY_CHAIN.with(
                            "This member has given their own proxy, and proxies are not handed on. Choose a member who attends."));
        }
        long held = others.stream().filter(other -> other.holder().equals(proxy.giver())).count();
        if (held > 0) {
            return Optional.of(
                    VotingProblem.PROXY_CHAIN
                            .with(
                                    "The giver holds the proxies of other members, and proxies are not handed on. These members or the desk must end them first.")
                            .and("held", held));
        }
        if (limit != null && maxConcurrent(proxy, others) > limit) {
            return Optional.of(
                    VotingProblem.PROXY_LIMIT
                            .with(
                                    limit == 0
                                            ? "This meeting allows no proxies."
                                            : "This member holds as many proxies as the meeting allows: %d. Choose another holder."
                                                    .formatted(limit))
                            .and("limit", limit));
        }
        return Optional.empty();
    }

    /** The overlapping proxies that its holder gave, or that its holder or giver may hold. */
    private List<ProxyPeriod> relatedProxies(ProxyPeriod proxy) {
        Set<UUID> givers =
                Stream.concat(
                                Stream.of(proxy.holder()),
                                lines.stream()
                                        .filter(line ->
                                                proxy.holder().equals(line.holderId())
                                                        || proxy.giver().equals(line.holderId()))
                                        .map(JournalLine::memberId))
                        .filter(giver -> !giver.equals(proxy.giver()))
                        .collect(Collectors.toSet());
        return lines.stream()
                .filter(line -> givers.contains(line.memberId()))
                .collect(Collectors.groupingBy(JournalLine::memberId))
                .entrySet()
                .stream()
                .flatMap(own ->
                        MemberJournal.of(own.getKey(), own.getValue().stream()).proxies().stream())
                .filter(proxy::overlaps)
                .toList();
    }

    private static long maxConcurrent(ProxyPeriod proxy, List<ProxyPeriod> others) {
        List<ProxyPeriod> held =
                Stream.concat(Stream.of(proxy), others.stream())
                        .filter(one -> one.holder().equals(proxy.holder()))
                        .toList();
        return held.stream()
                .map(ProxyPeriod::from)
                .filter(proxy::includes)
                .mapToLong(instant -> held.stream().filter(one -> one.includes(instant)).count())
                .max()
                .orElse(0);
    }
}
