package com.rechain.dao.perf.platform;

import com.rechain.dao.devstack.backing.BackingServices;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** A platform on this machine, with backing servers from devstack. */
public interface LocalPlatform extends Platform {
    BackingServices backing();

    default PlatformDatabases databases() {
        return new PlatformDatabases(backing(), gateway());
    }

    @Override
    default Connection primary() throws SQLException {
        return backing().primary().connect();
    }

    @Override
    default Optional<Connection> replica() throws SQLException {
        return Optional.of(backing().replica().connect());
    }

    @Override
    default String kafka() {
        return backing().kafka().address();
    }

    @Override
    default String redis() {
        return backing().redis().address();
    }
}
