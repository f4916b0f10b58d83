-- The vote whose runoff this is. The delegations for that vote hold in its runoff.
ALTER TABLE box ADD COLUMN runoff_of BINARY(16) NULL;
