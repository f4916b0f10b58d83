/**
 * Programs that we did not write use the platform. {@code ClientsIT} sends one journey through the
 * HTTP clients of other languages and through proxies, and {@code SchemathesisIT} lets a fuzzer
 * compare the answers with the contracts.
 */
@NullMarked
package com.rechain.dao.e2e.strangers;

import org.jspecify.annotations.NullMarked;
