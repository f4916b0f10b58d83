package com.rechain.dao.voting.secret.decryption;

import com.rechain.dao.voting.box.Box;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Lists the trustees: the members who each held a part of a secret vote's decryption key. */
@ApplicationScoped
public class KeyHolders {
    private final SecretVotes votes;

    KeyHolders(SecretVotes votes) {
        this.votes = votes;
    }

    /** The trustees; empty for a non-secret vote, or if only the server held the key. */
    public List<SecretVoteView.KeyHolder> of(Box box) {
        return votes.find(box).map(found -> found.view().trustees()).orElse(List.of());
    }
}
