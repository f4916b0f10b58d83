package com.rechain.dao.user;

import static io.quarkus.test.common.TestResourceScope.GLOBAL;

import com.rechain.dao.test.backing.BackingServicesResource;
import com.rechain.dao.test.fake.FakeServices;
import com.rechain.dao.user.support.SharedChainResource;
import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;

/** Declares the servers and fakes of every {@code @QuarkusTest} of this module. */
@WithTestResource(
        value = BackingServicesResource.class,
        initArgs = @ResourceArg(name = "schema", value = "users"),
        scope = GLOBAL)
@WithTestResource(
        value = FakeServices.class,
        initArgs = @ResourceArg(name = "users", value = "real"),
        scope = GLOBAL)
@WithTestResource(value = SharedChainResource.class, scope = GLOBAL)
final class SharedResources {}
