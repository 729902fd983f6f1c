package org.example.app;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.parley.protocol.Role;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The application's own tables. A real one has a database, and stores only password hashes.
final class School {

  /// The id is permanent and never reused, because the user's chat account derives from it.
  record User(String id, String login, String name, String password) {}

  record SchoolClass(String id, String title, User teacher, List<User> pupils) {

    /// Returns the roles by user id. The teacher is the group's admin, and so its moderator.
    Map<String, Role> members() {
      Map<String, Role> members = new HashMap<>(Map.of(teacher.id(), Role.ADMIN));
      pupils.forEach(pupil -> members.put(pupil.id(), Role.MEMBER));
      return members;
    }
  }

  static final String NAME = "Hill School";

  private static final User RIVERA = new User("1", "rivera", "Ms Rivera", "chalk");
  private static final User OKAFOR = new User("2", "okafor", "Mr Okafor", "globe");
  private static final User ANNA = new User("3", "anna", "Anna Smith", "apple");
  private static final User BEN = new User("4", "ben", "Ben Jones", "banana");
  private static final User CLEO = new User("5", "cleo", "Cleo Park", "cherry");

  static final List<User> USERS = List.of(RIVERA, OKAFOR, ANNA, BEN, CLEO);

  static final List<SchoolClass> CLASSES =
      List.of(
          new SchoolClass("maths-5", "Maths 5", RIVERA, List.of(ANNA, BEN)),
          new SchoolClass("geography-5", "Geography 5", OKAFOR, List.of(ANNA, CLEO)));

  private School() {}

  static Optional<User> user(String id) {
    return USERS.stream().filter(user -> user.id().equals(id)).findAny();
  }

  static Optional<User> authenticate(String login, String password) {
    byte[] given = password.getBytes(UTF_8);
    return USERS.stream()
        .filter(user -> user.login().equals(login))
        .filter(user -> MessageDigest.isEqual(given, user.password().getBytes(UTF_8)))
        .findAny();
  }

  static List<User> teachers() {
    return CLASSES.stream().map(SchoolClass::teacher).distinct().toList();
  }

  /// Returns the classes that a user teaches or attends.
  static List<SchoolClass> classesOf(User user) {
    return CLASSES.stream()
        .filter(course -> course.teacher().equals(user) || course.pupils().contains(user))
        .toList();
  }

  static List<SchoolClass> taughtBy(User user) {
    return CLASSES.stream().filter(course -> course.teacher().equals(user)).toList();
  }
}
