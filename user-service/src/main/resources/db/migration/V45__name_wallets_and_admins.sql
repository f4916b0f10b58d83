-- What a delegate tells the holders of a token.
ALTER TABLE account ADD COLUMN statement VARCHAR(1000) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL;

-- Finds the admins of a space without reading its other members.
ALTER TABLE membership ADD KEY ix_membership_role_space_id (role, space_id);

-- A name that has no room beside the address is kept whole as the statement.
UPDATE account SET statement = display_name WHERE wallet_address IS NOT NULL AND CHAR_LENGTH(display_name) > 86;

-- The name of a wallet begins with its address.
UPDATE account
SET display_name = IF(LOWER(display_name) = CONVERT(wallet_address USING utf8mb4) COLLATE utf8mb4_bin,
        LOWER(display_name),
        CONCAT(INSERT(CONVERT(wallet_address USING utf8mb4) COLLATE utf8mb4_bin, 7, 32, '…'), ' · ', LEFT(display_name, 86)))
WHERE wallet_address IS NOT NULL;
