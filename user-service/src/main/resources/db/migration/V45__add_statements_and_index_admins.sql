-- What a delegate tells the holders of a token.
ALTER TABLE account ADD COLUMN statement VARCHAR(1000) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL;

-- Finds the admins of a space without reading its other members.
ALTER TABLE membership ADD KEY ix_membership_role_space_id (role, space_id);
