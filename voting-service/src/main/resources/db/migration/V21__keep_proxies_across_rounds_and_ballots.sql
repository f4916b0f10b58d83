-- The vote whose runoff this is. The delegations for that vote hold in its runoff.
ALTER TABLE box ADD COLUMN runoff_of BINARY(16) NULL;

-- The proxy holder who has cast the current ballot in its voter's name, as its receipt says. NULL for a voter's own.
ALTER TABLE ballot ADD COLUMN cast_by BINARY(16) NULL;
