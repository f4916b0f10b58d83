package com.rechain.dao.voting.box.electorate.freeze.source;

import com.rechain.dao.platform.domain.userservice.ElectorateApi;
import com.rechain.dao.platform.storage.sql.Primary;
import com.rechain.dao.voting.box.Box;
import com.rechain.dao.voting.box.BoxRows;
import com.rechain.dao.voting.box.electorate.freeze.lease.FreezeLease;
import jakarta.enterprise.context.ApplicationScoped;
import org.eclipse.microprofile.rest.client.inject.RestClient;

/** Supplies the weights of an ordinary vote from the space's members. */
@ApplicationScoped
public class MemberWeights implements WeightSource {
    private final ElectorateApi users;
    private final Primary primary;

    MemberWeights(@RestClient ElectorateApi users, Primary primary) {
        this.users = users;
        this.primary = primary;
    }

    @Override
    public ElectorateSource open(FreezeLease lease, Box box, int pageSize) {
        ElectorateAdjustments terms =
                () -> primary.call(connection -> BoxRows.runoffOf(connection, box.proposalId()));
        return new MemberSource(users, lease, box, terms, pageSize);
    }
}
