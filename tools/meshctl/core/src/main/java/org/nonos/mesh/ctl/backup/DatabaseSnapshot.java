package org.nonos.mesh.ctl.backup;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.nonos.mesh.ctl.client.CtlFailure;
import org.nonos.mesh.ctl.client.ExitCode;
import org.nonos.mesh.ctl.file.SqliteDriver;

/** Copies a database as of one moment, while a service writes to it. The script docker/volumes runs this class too. */
public final class DatabaseSnapshot {

    private DatabaseSnapshot() {}

    /** Takes pairs of a database and the name of its copy. */
    public static void main(String[] pairs) {
        for (int at = 0; at + 1 < pairs.length; at += 2) {
            take(Path.of(pairs[at]), Path.of(pairs[at + 1]));
        }
    }

    /** @param copy must not exist */
    static void take(Path database, Path copy) {
        SqliteDriver.load();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + database.toUri());
                PreparedStatement vacuum = connection.prepareStatement("VACUUM INTO ?")) {
            vacuum.setString(1, copy.toString());
            vacuum.execute();
        } catch (SQLException e) {
            throw new CtlFailure(ExitCode.FAILED, database + " cannot be copied: " + e.getMessage());
        }
    }
}
