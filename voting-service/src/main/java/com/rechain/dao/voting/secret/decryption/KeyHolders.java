package com.rechain.dao.voting.secret.decryption;

import com.rechain.dao.voting.box.Box;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Lists the trustees who held the key of a vote, for other packages. */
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
