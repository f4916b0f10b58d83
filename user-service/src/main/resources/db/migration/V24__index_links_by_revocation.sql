-- Every process asks twice a second which ballot links were revoked lately.
ALTER TABLE mail_link
    ADD KEY ix_mail_link_kind_revoked_at (kind, revoked_at);
