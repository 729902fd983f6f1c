package org.example.app;

import dev.parley.client.Recipient;
import dev.parley.host.ChatHost;
import dev.parley.protocol.ChatKind;
import dev.parley.protocol.Hash;
import dev.parley.protocol.Role;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import org.example.app.School.SchoolClass;

/// The chat group of each class. With a database, the group's id is a column of the class.
final class ClassGroups {

  private final Map<SchoolClass, Hash> groups;

  private ClassGroups(Map<SchoolClass, Hash> groups) {
    this.groups = Map.copyOf(groups);
  }

  /// Creates the groups that the file does not list yet, and gives every group the members of its
  /// class. This method blocks.
  static ClassGroups sync(ChatHost host, Path file) throws IOException {
    JsonObject ids = new JsonObject(Files.exists(file) ? Files.readString(file) : "{}");
    Map<SchoolClass, Hash> groups = new HashMap<>();
    for (SchoolClass course : School.CLASSES) {
      if (!ids.containsKey(course.id())) {
        // The id is saved before the group has members, so nobody sees one that a crash orphans.
        Hash created = host.chat().groups().create(ChatKind.GROUP, course.title()).await().chat();
        save(ids.put(course.id(), created.toHex()), file);
      }
      Hash group = Hash.parse(ids.getString(course.id()));
      host.setMembers(group, members(course)).await();
      groups.put(course, group);
    }
    return new ClassGroups(groups);
  }

  Recipient of(SchoolClass course) {
    return new Recipient.Group(groups.get(course));
  }

  /// Returns the roles by user id. The teacher is the group's admin, and so its moderator.
  private static Map<String, Role> members(SchoolClass course) {
    Map<String, Role> members = new HashMap<>();
    course.pupils().forEach(pupil -> members.put(pupil.id(), Role.MEMBER));
    members.put(course.teacher().id(), Role.ADMIN);
    return members;
  }

  private static void save(JsonObject ids, Path file) throws IOException {
    Path draft = Files.writeString(file.resolveSibling("groups.tmp"), ids.encode());
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }
}
