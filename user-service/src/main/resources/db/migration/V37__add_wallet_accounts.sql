-- The email of a wallet's account is a placeholder. Its mails go to the notification address, which is confirmed but
-- not unique, and by which no account is ever looked up. Its id is a hash, so only created_at orders accounts by age.
ALTER TABLE account
    ADD COLUMN wallet_chain_id      BIGINT NULL,
    ADD COLUMN wallet_address       VARCHAR(42) CHARACTER SET ascii COLLATE ascii_bin NULL,
    ADD COLUMN notification_address VARCHAR(254) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    ADD KEY ix_account_wallet_address (wallet_address),
    ADD KEY ix_account_created_at_id (created_at, id),
    ADD KEY ix_account_status_created_at_id (status, created_at, id);
