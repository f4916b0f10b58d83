/** Open connections of server-sent events: writing to them, slow clients and heartbeats. */
@NullMarked
package com.rechain.dao.voting.overview.stream.connection;

import org.jspecify.annotations.NullMarked;
