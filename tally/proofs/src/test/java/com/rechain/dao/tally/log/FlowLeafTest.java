package com.rechain.dao.tally.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.rechain.dao.tally.power.Flow;
import java.math.BigInteger;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A flow hashes its own leaf, because counting does not depend on this module. */
class FlowLeafTest {
    @Test
    void aFlowIsHashedLikeEveryOtherLeaf() {
        Flow flow = new Flow(new UUID(0, 1), List.of(), BigInteger.TEN);

        assertThat(flow.leafHash())
                .isEqualTo(MerkleTree.leafHash(flow.canonical().getBytes(UTF_8)));
    }
}
