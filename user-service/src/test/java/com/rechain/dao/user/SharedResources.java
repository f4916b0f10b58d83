package com.rechain.dao.user;

import static io.quarkus.test.common.TestResourceScope.GLOBAL;

import com.rechain.dao.test.backing.BackingServicesResource;
import com.rechain.dao.user.identity.personaldata.FakePartsResource;
import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;

/** Declares the servers that Quarkus gives to every {@code @QuarkusTest} of this module. */
@WithTestResource(
        value = BackingServicesResource.class,
        initArgs = @ResourceArg(name = "schema", value = "users"),
        scope = GLOBAL)
@WithTestResource(value = FakePartsResource.class, scope = GLOBAL)
final class SharedResources {}
