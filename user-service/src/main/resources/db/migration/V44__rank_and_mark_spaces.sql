-- Whether an operator has marked the space as the official one of its token.
ALTER TABLE space
    ADD COLUMN official BOOLEAN NOT NULL DEFAULT FALSE;

-- The position of a space in the directory. It is apart from the space, so that counting never locks that row.
CREATE TABLE space_listing (
    space_id       BINARY(16)  NOT NULL,
    -- The operator's choice: 0 by size, 1 featured, 2 the organisation of this installation.
    placement      INT         NOT NULL DEFAULT 0,
    members        INT         NOT NULL,
    -- The members who have joined by themselves, and have a confirmed address or a wallet.
    joined_members INT         NOT NULL,
    recount_at     DATETIME(6) NOT NULL,
    PRIMARY KEY (space_id),
    KEY ix_space_listing_placement (placement)
);
