#ifndef SIM_TESTING_REHEARSAL_REHEARSAL_JUDGE_H
#define SIM_TESTING_REHEARSAL_REHEARSAL_JUDGE_H
/* Watches one run of a rehearsal, and keeps its first finding and its notes
 * (docs/testing/rehearsal.md). It sees only the steps of the world, so every kind of client is
 * judged alike. */
#include "sim/requests/world.h"
#include "sim/text/string_list.h"

enum { REHEARSAL_PLACE_SIZE = 256 };

/* A request to restart, shut down or stop a node. */
struct takedown {
  uint32_t node; /* CLUSTER_NONE: there was none */
  uint64_t at;
  const char *verb; /* "restarted" */
  char place[REHEARSAL_PLACE_SIZE];
};

/* A request that has failed, or was refused. */
struct setback {
  bool happened;
  uint64_t at;
  const char *refusal; /* its reason; NULL for a failure */
  char place[REHEARSAL_PLACE_SIZE];
};

/* The host on which a script or its remote block runs. */
struct script_host {
  uint32_t node; /* CLUSTER_NONE: there is none, or the command is no PowerShell script */
  bool went_off;
};

enum rehearsal_act {
  ACT_DRAIN,
  ACT_INSTALL,
  ACT_STOP,
  ACT_RESTART,
  ACT_SHUT_DOWN,
  ACT_RESUME,
  ACT_COUNT
};

/* The migrations that the command has asked for; see rehearsal_moves.h. */
struct requested_moves {
  struct watched_move *vms;
  bool has_request, has_canceled;
  bool has_lost_service;               /* a Cluster service has crashed */
  uint64_t last_request, last_arrival; /* simulated times */
  uint32_t copies;                     /* live ones, also of drains, that began to copy memory */
  uint32_t last_copied; /* the VM of the last that the command has asked for, or CLUSTER_NONE */
  struct string_list arrived, only_started; /* names of VMs, when the command exited with 0 */
};

/* A step of the script that did not run as it would on Windows; see rehearsal_steps.h. */
struct lost_step {
  char name[REHEARSAL_PLACE_SIZE]; /* empty if there is none */
  char place[REHEARSAL_PLACE_SIZE];
};

enum command_end { COMMAND_SUCCEEDED, COMMAND_FAILED, COMMAND_CUT_SHORT };

struct rehearsal_judge {
  const struct world *world;
  const struct rehearsal_judge *healthy; /* NULL in the healthy run itself */
  uint64_t began, last_change, ended;    /* simulated times */
  char place[REHEARSAL_PLACE_SIZE];      /* "patch.ps1:12" of the present request, or "" */
  bool hears_task;                       /* that request is a scheduled task's */

  enum command_end end;
  bool has_done[ACT_COUNT];
  bool has_changed; /* the command has changed anything */
  struct requested_moves moves;

  /* Nodes, or CLUSTER_NONE */
  uint32_t first_node, first_restarted;
  uint32_t last_returned;  /* of the restarted hosts, apart from the first and the script's own */
  uint32_t first_with_vms; /* of the touched nodes that ran a clustered VM at the start */
  /* Sets of nodes */
  uint64_t touched;       /* paused, stopped or restarted by the command */
  uint64_t paused;        /* by the command, and not resumed */
  uint64_t delayed;       /* hosts whose shutdown has not begun yet */
  uint64_t returned;      /* hosts that came back while the command ran */
  uint64_t resume_tried;  /* since they were last touched */
  uint64_t resumed_early; /* between the request for their restart and that restart */
  uint64_t failed_drains; /* or canceled ones, also those by single migrations */
  uint64_t ran_vms, restarted, up_at_start, paused_at_start;
  uint64_t up_at_end, paused_at_end; /* without those that are about to restart */

  struct takedown last_takedown;
  struct setback expected_resume; /* the last call, until it has resumed a node */
  struct {
    struct setback drain, resume;
    struct setback missed_resume; /* the first call without an effect since the node was touched */
    uint64_t installs_until;
    char installation_place[REHEARSAL_PLACE_SIZE];
    struct takedown shutdown;
    char resume_place[REHEARSAL_PLACE_SIZE];
    uint64_t down_with; /* the nodes that were down on purpose when it was taken down */
    bool is_drain_past; /* the node has been resumed or emptied since that setback */
  } nodes[NODES_MAX];
  bool cluster_stopped, has_stopped_cluster, had_quorum, has_updating_run, has_ended;
  bool witness_failed;    /* at the start */
  bool has_late_fault;    /* one was still to come then */
  bool has_noted_others;  /* see rehearsal_others.h */
  struct watched_vm *vms; /* see rehearsal_vms.h */
  uint32_t vm_count;      /* at the start */

  struct string_list online_roles; /* at the start; see rehearsal_roles.h */
  bool was_in_use;                 /* the same */
  bool is_emptied; /* the command has stopped every VM and role before its last takedown */

  struct script_host script, block;
  struct {
    uint32_t node; /* CLUSTER_NONE: there was none */
    bool is_of_block;
    char place[REHEARSAL_PLACE_SIZE];
  } survival; /* the first act after one of these hosts went off */

  struct lost_step open_job;      /* the first that the script has not waited for */
  struct lost_step overtaken_job; /* the one that was open at `early_takedown` */
  struct takedown early_takedown;

  struct text acts; /* see rehearsal_act_list.h */
  size_t act_count;
  struct text unmet_faults;   /* a line for each that had not happened when the command ended */
  bool finds_missing_node;    /* the finding is that of rehearsal_others.h */
  bool may_find_loss;         /* and gives way to what the same takedown costs */
  struct text finding, notes; /* lines; empty if there are none */
  size_t finding_sentence;    /* where it begins in `finding`, after the setbacks and the time */
};

/* The judge of the healthy run, which may be `judge` itself. */
static inline const struct rehearsal_judge *
rehearsal_judge_healthy(const struct rehearsal_judge *judge) {
  return judge->healthy != NULL ? judge->healthy : judge;
}

/* Begins to watch the world, which must outlive every call but rehearsal_judge_free(). Returns
 * false if memory runs out. */
bool rehearsal_judge_begin(struct rehearsal_judge *judge, struct world *world,
                           const struct rehearsal_judge *healthy);

/* The script begins a Resume-ClusterNode at this place, which may be "". */
void rehearsal_judge_expect_resume(struct rehearsal_judge *judge, const char *place);

/* Call this as soon as the command has ended, before a shutdown that it has requested goes on. */
void rehearsal_judge_end(struct rehearsal_judge *judge, enum command_end end);

/* Call this after that, once the pending shutdowns and starts have finished. */
void rehearsal_judge_conclude(struct rehearsal_judge *judge);

/* Whether a shutdown is scheduled or under way on any host. */
bool rehearsal_judge_sees_shutdown(const struct rehearsal_judge *judge);

/* Whether a host that the command has restarted is not back yet. */
bool rehearsal_judge_sees_restart(const struct rehearsal_judge *judge);

enum { JUDGE_TEXTS = 7 };

/* Lists every text that the judge owns, for code that frees them or sends them to a process. */
void rehearsal_judge_list_texts(struct rehearsal_judge *judge, struct text *texts[JUDGE_TEXTS]);

void rehearsal_judge_free(struct rehearsal_judge *judge);

#endif
