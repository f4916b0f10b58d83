package com.rechain.dao.notification.facts.copy;

import java.util.UUID;

/** The slug and name of a space, as shown in notifications. */
public record SpaceName(UUID id, String slug, String name) {}
