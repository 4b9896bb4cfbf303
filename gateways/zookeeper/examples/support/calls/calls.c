// Makes the calls of its input with ZooKeeper's client for C. The argument is the server.
// It frees nothing: it ends behind the last call.
#define THREADED
#include <inttypes.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <zookeeper/zookeeper.h>

#define IS(name) (strcmp(word[0], name) == 0)
enum { SESSIONS = 26, TEXT = 4096, PARTS = 64, SKIPPED = 1 };

static struct session { zhandle_t *client; char events[TEXT]; } sessions[SESSIONS];
static sem_t answered;
static int last_code;

static void on_event(zhandle_t *client, int type, int state, const char *path, void *context)
{
    char *events = ((struct session *)context)->events;
    const size_t length = strlen(events);
    if (type != ZOO_SESSION_EVENT)
        snprintf(events + length, TEXT - length, "    %c event %d %d %s\n",
            (char)('a' + ((struct session *)context - sessions)), type, state, path);
    else if (state == ZOO_CONNECTED_STATE)
        sem_post(&answered);
}

static void on_void(int code, const void *unused) { last_code = code; sem_post(&answered); }
static void on_stat(int code, const struct Stat *stat, const void *unused) { on_void(code, NULL); }
static void on_text(int code, const char *text, const void *unused) { on_void(code, NULL); }

// For a call that has a callback: waits for it.
static int await(int code)
{
    if (code != ZOK) return code;
    sem_wait(&answered);
    return last_code;
}

// Parts the text in place. Behind the last piece come empty ones.
static int split(char *text, const char *separators, char *pieces[PARTS])
{
    int count = 0;
    for (char *piece = strtok(text, separators); piece; piece = strtok(NULL, separators)) pieces[count++] = piece;
    for (int i = count; i < PARTS; i++) pieces[i] = "";
    return count;
}

static const char *data(const char *word) { return strcmp(word, "null") ? word : NULL; }
static int length(const char *word) { return !data(word) ? -1 : strcmp(word, "-") ? (int)strlen(word) : 0; }

static struct ACL_vector *acl(const char *word)
{
    char *entry[PARTS];
    struct ACL_vector *list = calloc(1, sizeof *list);
    list->count = strcmp(word, "none") ? split(strdup(word), ",", entry) : 0;
    list->data = calloc(PARTS, sizeof *list->data);
    for (int i = 0; i < list->count; i++) {
        list->data[i].perms = atoi(strsep(&entry[i], ":"));
        list->data[i].id.scheme = strsep(&entry[i], ":");
        list->data[i].id.id = entry[i];
    }
    return list;
}

static void show_stat(const struct Stat *s)
{
    printf(" stat(%" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 " %d %d %d %" PRId64 " %d %d %" PRId64 ")",
        s->czxid, s->mzxid, s->ctime, s->mtime, s->version, s->cversion, s->aversion, s->ephemeralOwner,
        s->dataLength, s->numChildren, s->pzxid);
}

static int by_name(const void *a, const void *b) { return strcmp(*(char *const *)a, *(char *const *)b); }

static int multi(zhandle_t *client, char *text)
{
    char *part[PARTS], *word[PARTS], paths[PARTS][TEXT];
    zoo_op_t ops[PARTS];
    zoo_op_result_t results[PARTS] = {0};
    struct Stat stats[PARTS];
    const int count = split(text, ";", part);
    for (int i = 0; i < count; i++) {
        split(part[i], " ", word);
        // The library aborts at the answer to a container in here, also at that of a ZooKeeper.
        if (IS("create") && atoi(word[3]) > 3) return SKIPPED;
        if (IS("create"))
            zoo_create_op_init(&ops[i], word[1], data(word[2]), length(word[2]), acl(word[4]), atoi(word[3]),
                paths[i], TEXT);
        else if (IS("set")) zoo_set_op_init(&ops[i], word[1], data(word[2]), length(word[2]), atoi(word[3]), &stats[i]);
        else if (IS("delete")) zoo_delete_op_init(&ops[i], word[1], atoi(word[2]));
        else zoo_check_op_init(&ops[i], word[1], atoi(word[2]));
    }
    const int code = zoo_multi(client, count, ops, results);
    for (int i = 0; i < count; i++) {
        printf(" [%d", results[i].err);
        if (code == ZOK && results[i].value) printf(" %s", results[i].value);
        if (code == ZOK && results[i].stat) show_stat(results[i].stat);
        printf("]");
    }
    return code;
}

// Prints what the answer has, and returns its code.
static int call(struct session *session, char *text, const char *server)
{
    zhandle_t *client = session->client;
    char *word[PARTS], buffer[TEXT] = "";
    split(strdup(text), " ", word);
    const char *path = word[1];
    const int watches = strcmp(word[2], "w") == 0;
    const int64_t ttl = *word[5] ? atoll(word[5]) : -1;
    struct Stat stat = {.czxid = -1};
    struct String_vector names = {0};
    struct ACL_vector list = {0};
    int size = TEXT, code = SKIPPED;

    if (IS("connect")) {
        client = session->client = zookeeper_init(server, on_event, 30000, NULL, session, 0);
        sem_wait(&answered);
        printf(" session=%" PRId64 " timeout=%d", zoo_client_id(client)->client_id, zoo_recv_timeout(client));
        return ZOK;
    }
    if (IS("close")) return session->client = NULL, zookeeper_close(client);
    if (IS("multi")) return multi(client, text + strlen("multi "));
    if (IS("delete")) return zoo_delete(client, path, atoi(word[2]));
    if (IS("setAcl")) return zoo_set_acl(client, path, atoi(word[3]), acl(word[2]));
    if (IS("auth")) return await(zoo_add_auth(client, word[1], word[2], length(word[2]), on_void, NULL));
    if (IS("sync")) return await(zoo_async(client, path, on_text, NULL));
    if (IS("removeWatches")) return zoo_remove_all_watches(client, path, atoi(word[2]), 0);
    if (IS("create"))
        code = zoo_create_ttl(client, path, data(word[2]), length(word[2]), acl(word[4]), atoi(word[3]), ttl,
            buffer, TEXT);
    if (IS("create2"))
        code = zoo_create2_ttl(client, path, data(word[2]), length(word[2]), acl(word[4]), atoi(word[3]), ttl,
            buffer, TEXT, &stat);
    if (IS("exists")) code = zoo_exists(client, path, watches, &stat);
    if (IS("get")) code = zoo_get(client, path, watches, buffer, &size, &stat);
    if (IS("set")) code = zoo_set2(client, path, data(word[2]), length(word[2]), atoi(word[3]), &stat);
    if (IS("children")) code = zoo_get_children(client, path, watches, &names);
    if (IS("children2")) code = zoo_get_children2(client, path, watches, &names, &stat);
    if (IS("getAcl")) code = zoo_get_acl(client, path, &list, &stat);
    if (code != ZOK) return code;

    if (size < 0) printf(" null");
    else if (*buffer || IS("get")) printf(" '%s'", buffer);
    if (names.count > 0) qsort(names.data, names.count, sizeof *names.data, by_name);
    for (int i = 0; i < names.count; i++) printf(" %s", names.data[i]);
    for (int i = 0; i < list.count; i++)
        printf(" %d:%s:%s", list.data[i].perms, list.data[i].id.scheme, list.data[i].id.id);
    if (stat.czxid != -1) show_stat(&stat);
    return ZOK;
}

int main(int count, char **arguments)
{
    char line[TEXT];
    sem_init(&answered, 0, 0);
    zoo_set_debug_level(ZOO_LOG_LEVEL_ERROR);
    while (fgets(line, TEXT, stdin)) {
        line[strcspn(line, "\n")] = 0;
        printf("%s =", line);
        const int code = call(&sessions[line[0] - 'a'], line + 2, arguments[1]);
        printf(code == ZOK ? " ok\n" : code == SKIPPED ? " skipped\n" : " error %d\n", code);
        for (struct session *session = sessions; session < sessions + SESSIONS; session++) {
            if (!session->client) continue;
            // The answer comes behind all events, in the same thread.
            await(zoo_aexists(session->client, "/", 0, on_stat, NULL));
            fputs(session->events, stdout);
            session->events[0] = 0;
        }
    }
    return 0;
}
