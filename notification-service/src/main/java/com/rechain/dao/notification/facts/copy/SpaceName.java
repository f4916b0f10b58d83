package com.rechain.dao.notification.facts.copy;

import java.util.UUID;

/** A space, as notifications name it. */
public record SpaceName(UUID id, String slug, String name) {}
