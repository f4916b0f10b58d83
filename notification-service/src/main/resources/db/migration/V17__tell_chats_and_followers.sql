-- The address of a chat is a secret. Only sending reads chat_url; url holds the masked address that people see.
ALTER TABLE webhook
    ADD COLUMN format     VARCHAR(16)   CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT 'JSON',
    ADD COLUMN locale     VARCHAR(8)    CHARACTER SET ascii COLLATE ascii_bin NOT NULL DEFAULT 'en',
    ADD COLUMN chat_url   VARCHAR(2000) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NULL,
    -- The chat has answered 404 or 410, which switched the webhook off.
    ADD COLUMN gone       BOOLEAN       NOT NULL DEFAULT FALSE,
    -- The end of the pause that the chat has asked for with Retry-After.
    ADD COLUMN held_until DATETIME(6)   NULL;

-- The holders of a token vote on the proposal, so only the followers of its space are told.
ALTER TABLE proposal ADD COLUMN by_token BOOLEAN NOT NULL DEFAULT FALSE;
