package com.rechain.dao.media;

import static io.quarkus.test.common.TestResourceScope.GLOBAL;

import com.rechain.dao.test.backing.BackingServicesResource;
import com.rechain.dao.test.fake.FakeProposalServiceResource;
import com.rechain.dao.test.fake.FakeUserServiceResource;
import io.quarkus.test.common.ResourceArg;
import io.quarkus.test.common.WithTestResource;

/** Declares the servers that Quarkus gives to every {@code @QuarkusTest} of this module. */
@WithTestResource(
        value = BackingServicesResource.class,
        initArgs = @ResourceArg(name = "schema", value = "media"),
        scope = GLOBAL)
@WithTestResource(value = FakeUserServiceResource.class, scope = GLOBAL)
@WithTestResource(value = FakeProposalServiceResource.class, scope = GLOBAL)
final class SharedResources {}
