/* How the sandbox shows the mounts of systems on which the tests cannot run. */
#include "tools/command/sandbox/tree_sight.h"
#include <criterion/criterion.h>

static const struct {
  const char *path;
  enum tree_sight sight;
} expected[] = {{"/", TREE_REBUILT},
                {"/usr", TREE_OVERLAY},
                {"/proc", TREE_EMPTY},
                {"/dev", TREE_EMPTY},
                {"/system", TREE_OVERLAY},
                {"/mnt", TREE_REBUILT},
                {"/mnt/c", TREE_OVERLAY_OR_READ_ONLY},
                {"/mnt/d", TREE_OVERLAY_OR_READ_ONLY},
                {"/mnt/host", TREE_EMPTY},
                {"/media/my stick", TREE_OVERLAY_OR_READ_ONLY},
                {"/media/my", TREE_OVERLAY},
                {"/srv/share", TREE_OVERLAY_OR_READ_ONLY},
                {"/srv/share2", TREE_EMPTY},
                {"/srv/dead", TREE_EMPTY},
                {"/srv/covered", TREE_OVERLAY},
                {"/net", TREE_EMPTY},
                {"/home", TREE_REBUILT},
                {"/home/bob", TREE_EMPTY},
                {"/home/ann", TREE_REBUILT},
                {"/home/ann/Documents", TREE_OVERLAY},
                {"/home/ann/cloud", TREE_EMPTY}};

Test(tree_sight, follows_the_table_of_mounts) {
  struct mount_table table = {0};
  struct string_list wanted = {0};
  string_list_add(&wanted, "/home/ann");
  string_list_add(&wanted, "/srv/share/scripts");
  cr_assert(mount_table_read(WSFCSIM_SOURCE "/tests/sandbox/mounts.txt", &table));
  for (size_t i = 0; i < sizeof expected / sizeof expected[0]; i++)
    cr_expect_eq(tree_sight_of(&table, &wanted, expected[i].path), expected[i].sight, "%s",
                 expected[i].path);
  mount_table_free(&table);
  string_list_free(&wanted);
}
