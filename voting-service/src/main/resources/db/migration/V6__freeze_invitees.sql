-- Whether the electorate has invitees. The index finds the open votes that a person may enter by an accepted invitation.
ALTER TABLE box
    ADD COLUMN has_invitees BOOLEAN NOT NULL DEFAULT FALSE,
    ADD KEY ix_box_has_invitees_state_space (has_invitees, state, space_id);

-- The personal invitations that were open when a vote began, if its rules count them. Invitations of one person share an
-- invitee_id, which stands for the person in the Merkle tree. Only voter_id changes, once: it is the account that has
-- accepted, and it is set in the transaction that gives this account its row in electorate_entry.
CREATE TABLE electorate_invitee (
    proposal_id   BINARY(16)  NOT NULL,
    invitation_id BINARY(16)  NOT NULL,
    invitee_id    BINARY(16)  NOT NULL,
    weight        DECIMAL(38) NOT NULL,
    voter_id      BINARY(16)  NULL,
    PRIMARY KEY (proposal_id, invitation_id),
    KEY ix_electorate_invitee_proposal_invitee (proposal_id, invitee_id),
    KEY ix_electorate_invitee_proposal_voter (proposal_id, voter_id)
);
