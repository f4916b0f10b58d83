package com.rechain.dao.platform;

import static io.quarkus.test.common.TestResourceScope.GLOBAL;

import com.rechain.dao.test.backing.BackingServicesResource;
import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;

/** Declares the servers that Quarkus gives to every {@code @QuarkusTest} of this module. */
@WithTestResource(
        value = BackingServicesResource.class,
        initArgs = @ResourceArg(name = "schema", value = "voting"),
        scope = GLOBAL)
final class SharedResources {}
