-- For a member without an address whose membership has moved to an account that existed before: that account. Earlier
-- votes and minutes keep the old id and its name, until the successor is closed.
ALTER TABLE account
    ADD COLUMN successor_id BINARY(16) NULL,
    ADD KEY ix_account_successor_id (successor_id);
