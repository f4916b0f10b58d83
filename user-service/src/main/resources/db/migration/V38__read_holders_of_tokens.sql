-- A token space takes its weights from this token. Neither column ever changes.
ALTER TABLE space
    ADD COLUMN token_chain_id BIGINT NULL,
    ADD COLUMN token_contract VARCHAR(42) CHARACTER SET ascii COLLATE ascii_bin NULL,
    ADD KEY ix_space_token_contract (token_contract, token_chain_id);

-- The tables below copy what is public on a chain. All spaces of a token share them.
CREATE TABLE chain_token (
    id             BINARY(16)     NOT NULL,
    chain_id       BIGINT         NOT NULL,
    -- Null while the token is being deleted.
    contract       BINARY(20)     NULL,
    name           VARCHAR(100)   CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    symbol         VARCHAR(20)    CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL,
    decimals       INT            NOT NULL,
    total_supply   DECIMAL(65, 0) NOT NULL,
    has_delegates  BOOLEAN        NOT NULL,
    -- The block at which the token was looked up. It was not final then.
    seen_block     BIGINT         NOT NULL,
    first_block    BIGINT         NULL,
    deployed_at    DATETIME(6)    NULL,
    -- The logs are scanned from first_block to this block.
    scanned_block  BIGINT         NOT NULL DEFAULT -1,
    state          VARCHAR(16)    CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    refusal        VARCHAR(32)    CHARACTER SET ascii COLLATE ascii_bin NULL,
    refusal_detail VARCHAR(500)   CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    asked_at       DATETIME(6)    NOT NULL,
    PRIMARY KEY (id),
    CONSTRAINT uq_chain_token_contract UNIQUE (contract, chain_id),
    KEY ix_chain_token_asked_at (asked_at)
);

-- Every address in the token's Transfer logs. holder_id is the id that the address has as an account.
CREATE TABLE token_address (
    token_id  BINARY(16) NOT NULL,
    holder_id BINARY(16) NOT NULL,
    address   BINARY(20) NOT NULL,
    PRIMARY KEY (token_id, holder_id)
);

-- The balances of a token at one block, and the progress of reading them.
CREATE TABLE token_reading (
    id            BINARY(16)     NOT NULL,
    token_id      BINARY(16)     NOT NULL,
    kind          VARCHAR(8)     CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    -- A vote's block is the last at or before this instant. Null for daily and expired readings.
    read_at       DATETIME(6)    NULL,
    state         VARCHAR(16)    CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    block_number  BIGINT         NULL,
    block_hash    CHAR(66)       CHARACTER SET ascii COLLATE ascii_bin NULL,
    block_time    DATETIME(6)    NULL,
    scanned_block BIGINT         NOT NULL DEFAULT -1,
    rescans       INT            NOT NULL DEFAULT 0,
    -- The balances are read up to this holder_id.
    read_until    BINARY(16)     NULL,
    holders       BIGINT         NOT NULL DEFAULT 0,
    balance_sum   DECIMAL(65, 0) NOT NULL DEFAULT 0,
    waiting_for   VARCHAR(16)    CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
    failures      INT            NOT NULL DEFAULT 0,
    failure       VARCHAR(500)   CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    lease_owner   BINARY(16)     NULL,
    -- The time of the next turn, or the end of the lease.
    due_at        DATETIME(6)    NOT NULL,
    created_at    DATETIME(6)    NOT NULL,
    -- Null for a daily reading that has no complete successor.
    expires_at    DATETIME(6)    NULL,
    PRIMARY KEY (id),
    CONSTRAINT uq_token_reading_read_at UNIQUE (token_id, read_at),
    KEY ix_token_reading_block_number (token_id, state, block_number),
    KEY ix_token_reading_due_at (state, kind, due_at),
    KEY ix_token_reading_expires_at (expires_at)
);

-- The balances above 0. The delegate is null if it is the zero address or the holder.
CREATE TABLE token_holding (
    reading_id  BINARY(16)     NOT NULL,
    holder_id   BINARY(16)     NOT NULL,
    address     BINARY(20)     NOT NULL,
    balance     DECIMAL(65, 0) NOT NULL,
    delegate_id BINARY(16)     NULL,
    delegate    BINARY(20)     NULL,
    PRIMARY KEY (reading_id, holder_id),
    -- Covers the sums of delegates.
    KEY ix_token_holding_delegate_id (reading_id, delegate_id, holder_id, balance, delegate)
);
