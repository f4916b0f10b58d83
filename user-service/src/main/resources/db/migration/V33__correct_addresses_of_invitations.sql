-- For an ended invitation whose address an admin has corrected: the invitation to the latest address, which gives the
-- votes that electorates have frozen for this one. That one never has a corrected_to itself.
ALTER TABLE invitation
    ADD COLUMN corrected_to BINARY(16) NULL,
    ADD KEY ix_invitation_corrected_to (corrected_to);
