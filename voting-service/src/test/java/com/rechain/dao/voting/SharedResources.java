package com.rechain.dao.voting;

import static io.quarkus.test.common.TestResourceScope.GLOBAL;

import com.rechain.dao.test.backing.BackingServicesResource;
import com.rechain.dao.test.fake.FakeServices;
import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;

/** Declares the servers and fakes of every {@code @QuarkusTest} of this module. */
@WithTestResource(
        value = BackingServicesResource.class,
        initArgs = @ResourceArg(name = "schema", value = "voting"),
        scope = GLOBAL)
@WithTestResource(value = FakeServices.class, scope = GLOBAL)
final class SharedResources {}
