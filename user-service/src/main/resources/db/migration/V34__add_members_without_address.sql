-- An account with a home space stands for a member without an address of their own. It cannot sign in, and its email is
-- a placeholder. Its mails go to the shared address, if it has one.
ALTER TABLE account
    ADD COLUMN home_space_id  BINARY(16) NULL,
    ADD COLUMN shared_address VARCHAR(254) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    ADD KEY ix_account_home_space_id (home_space_id);
