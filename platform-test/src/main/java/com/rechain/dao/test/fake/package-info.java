/**
 * Hand-written test doubles: other services, which are called over real HTTP, the clock, and keys
 * of files. {@link com.rechain.dao.test.fake.FakeServices} starts one fake of each service.
 */
@NullMarked
package com.rechain.dao.test.fake;

import org.jspecify.annotations.NullMarked;
