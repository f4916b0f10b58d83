-- Other services ask every second which memberships have changed.
ALTER TABLE membership
    ADD INDEX ix_membership_updated_at (updated_at);
