package com.rechain.dao.tally.verify.token;

import com.fasterxml.jackson.databind.JsonNode;
import com.rechain.dao.tally.chain.Address;
import com.rechain.dao.tally.chain.WalletId;
import com.rechain.dao.tally.power.Flow;
import com.rechain.dao.tally.record.ArchiveFile;
import com.rechain.dao.tally.rules.TokenRule;
import com.rechain.dao.tally.verify.check.Archive;
import com.rechain.dao.tally.verify.check.Fields;
import com.rechain.dao.tally.verify.check.Findings;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Checks that a token vote's voters and delegations obey its rules. It needs no node. */
final class TokenHoldersCheck {

    /** A voter's wallet address and own weight, and the delegate's address, if any. */
    record Holder(Address address, BigInteger weight, @Nullable Address delegate) {}

    private final TokenRule rule;
    private final Findings findings;
    private final Map<UUID, Holder> holders = new LinkedHashMap<>();

    TokenHoldersCheck(TokenRule rule, Findings findings) {
        this.rule = rule;
        this.findings = findings;
    }

    Map<UUID, Holder> run(Archive archive, List<Flow> flows) {
        archive.eachLine(ArchiveFile.ELECTORATE, line -> checkLeaf(Fields.json(line)));
        flows.forEach(this::checkFlow);
        return holders;
    }

    private void checkLeaf(JsonNode leaf) {
        UUID voterId = Fields.id(leaf, "voterId");
        if (!findings.require(
                leaf.has("address"), "Voter %s has no address, so is no holder.", voterId)) {
            return;
        }
        Address address = new Address(Fields.text(leaf, "address"));
        BigInteger own = Fields.weight(leaf, "ownWeight");
        findings.require(
                voterId.equals(WalletId.of(rule.chainId(), address)),
                "Voter %s does not have the id of the address %s.",
                voterId,
                address);
        findings.require(
                !rule.excludes(address.hex()),
                "%s is in the electorate, though the rules exclude it.",
                address);
        findings.require(
                own.signum() == 0
                        ? Fields.weight(leaf, "receivedWeight").signum() > 0
                        : own.compareTo(rule.minimum()) >= 0,
                "%s is in the electorate with less than the minimum.",
                address);
        holders.put(voterId, new Holder(address, own, null));
    }

    private void checkFlow(Flow flow) {
        Holder owner = holders.get(flow.ownerId());
        Holder delegate = holders.get(flow.targetId());
        if (owner == null
                || delegate == null
                || owner.equals(delegate)
                || flow.path().size() != 1
                || flow.amount().signum() == 0
                || !flow.amount().equals(owner.weight())) {
            findings.add(
                    "The delegation of %s does not pass a holder's whole weight directly to another address.",
                    flow.ownerId());
        } else {
            holders.put(
                    flow.ownerId(),
                    new Holder(owner.address(), owner.weight(), delegate.address()));
        }
    }
}
